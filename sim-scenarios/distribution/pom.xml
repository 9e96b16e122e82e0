<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.ringsim</groupId>
    <artifactId>ringsim-sim-scenarios</artifactId>
    <version>0.1.0</version>
  </parent>

  <artifactId>ringsim-distribution</artifactId>
  <name>ringsim-distribution</name>
  <description>The archives of the ringsim command, with their SBOM and checksums.</description>

  <properties>
    <ringsim.is-application>true</ringsim.is-application>
    <ringsim.api.phase>none</ringsim.api.phase>
    <ringsim.archive>ringsim-${project.version}</ringsim.archive>
    <ringsim.release>${ringsim.root}/sim-scenarios/target/release</ringsim.release>
    <!-- The files of the archive that the build generates. -->
    <ringsim.generated>${project.build.directory}/archive</ringsim.generated>
    <!-- Avoids a warning of the test compiler, because there are no main classes. -->
    <maven.compiler.useIncrementalCompilation>false</maven.compiler.useIncrementalCompilation>
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>

  <!-- The content of ringsim.jar, for the SBOM and the licenses. -->
  <dependencies>
    <dependency>
      <groupId>io.ringsim</groupId>
      <artifactId>ringsim-cli</artifactId>
    </dependency>
    <dependency>
      <!-- Relocated into the agent. -->
      <groupId>org.ow2.asm</groupId>
      <artifactId>asm</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <skipIfEmpty>true</skipIfEmpty>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.cyclonedx</groupId>
        <artifactId>cyclonedx-maven-plugin</artifactId>
        <executions>
          <execution>
            <phase>prepare-package</phase>
            <goals>
              <goal>makeBom</goal>
            </goals>
            <configuration>
              <projectType>application</projectType>
              <schemaVersion>1.5</schemaVersion>
              <outputFormat>json</outputFormat>
              <outputDirectory>${ringsim.release}</outputDirectory>
              <outputName>${ringsim.archive}.cdx</outputName>
              <skipNotDeployed>false</skipNotDeployed>
              <skipAttach>true</skipAttach>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>license-maven-plugin</artifactId>
        <executions>
          <execution>
            <phase>prepare-package</phase>
            <goals>
              <goal>add-third-party</goal>
            </goals>
            <configuration>
              <outputDirectory>${ringsim.generated}/licenses</outputDirectory>
              <excludedGroups>io\.ringsim</excludedGroups>
              <excludedScopes>test</excludedScopes>
              <failOnMissing>true</failOnMissing>
              <force>true</force>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- The licenses and notices in the jars. META-INF/licenses in ringsim.jar has those that the jars lack. -->
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <phase>prepare-package</phase>
            <goals>
              <goal>unpack-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <excludeGroupIds>io.ringsim</excludeGroupIds>
              <includes>**/*LICENSE*,**/*NOTICE*,**/COPYING*</includes>
              <outputDirectory>${ringsim.generated}/licenses</outputDirectory>
              <useSubDirectoryPerArtifact>true</useSubDirectoryPerArtifact>
              <stripVersion>true</stripVersion>
              <stripType>true</stripType>
              <fileMappers>
                <org.codehaus.plexus.components.io.filemappers.FlattenFileMapper/>
              </fileMappers>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-assembly-plugin</artifactId>
        <executions>
          <execution>
            <phase>package</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <descriptors>
                <descriptor>src/archive.xml</descriptor>
              </descriptors>
              <finalName>${ringsim.archive}</finalName>
              <outputDirectory>${ringsim.release}</outputDirectory>
              <appendAssemblyId>false</appendAssemblyId>
              <attach>false</attach>
              <tarLongFileMode>gnu</tarLongFileMode>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>generated-files</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <mkdir dir="${ringsim.generated}/completion"/>
                <java jar="${ringsim.root}/sim-scenarios/target/ringsim.jar" fork="true" failonerror="true" logError="true"
                      output="${ringsim.generated}/completion/ringsim.bash">
                  <arg value="completion"/>
                </java>
                <unzip src="${ringsim.root}/sim-scenarios/target/ringsim.jar" dest="${ringsim.generated}/licenses">
                  <patternset includes="META-INF/licenses/*.txt"/>
                  <flattenmapper/>
                </unzip>
                <!-- In the archive the jar has another path, and needs no build. -->
                <copy todir="${ringsim.generated}" encoding="UTF-8" overwrite="true">
                  <fileset dir="${ringsim.root}" includes="examples/deployment/Dockerfile*"/>
                  <filterchain>
                    <linecontains negate="true">
                      <contains value="mvn "/>
                    </linecontains>
                    <replacestring from="sim-scenarios/target/" to="lib/"/>
                  </filterchain>
                </copy>
                <!-- The archive has no modules, so a link to their sources becomes plain text. -->
                <copy todir="${ringsim.generated}" encoding="UTF-8" overwrite="true">
                  <fileset dir="${ringsim.root}" includes="README.md docs/**/*.md"/>
                  <filterchain>
                    <replaceregex pattern="\[([^]]+)]\((\.\./)*(core|gossip|storage|streaming|sim-scenarios)/[^)]+\)" replace="\1" flags="g"/>
                  </filterchain>
                </copy>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>checksums</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <checksum algorithm="SHA-256" pattern="{0}  {1}" todir="${project.build.directory}/checksums" forceoverwrite="true">
                  <fileset dir="${ringsim.release}" includes="${ringsim.archive}.*"/>
                </checksum>
                <concat destfile="${ringsim.release}/SHA256SUMS">
                  <sort>
                    <fileset dir="${project.build.directory}/checksums" includes="${ringsim.archive}.*"/>
                  </sort>
                </concat>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <executions>
          <execution>
            <id>default-test</id>
            <phase>integration-test</phase>
            <configuration>
              <systemPropertyVariables>
                <ringsim.archive>${ringsim.archive}</ringsim.archive>
              </systemPropertyVariables>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- The assembly resolves test dependencies too, and -Dquick builds no test jars. -->
      <id>test-fixtures</id>
      <activation>
        <property>
          <name>!quick</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>io.ringsim</groupId>
          <artifactId>ringsim-cli</artifactId>
          <type>test-jar</type>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
