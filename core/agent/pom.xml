<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.ringsim</groupId>
    <artifactId>ringsim-core</artifactId>
    <version>0.1.0</version>
  </parent>

  <artifactId>ringsim-agent</artifactId>
  <name>ringsim-agent</name>
  <description>The optional Java agent that makes unmodified user actors deterministic.</description>

  <properties>
    <ringsim.module>io.ringsim.agent</ringsim.module>
    <ringsim.asm.package>io.ringsim.agent.asm</ringsim.asm.package>
  </properties>

  <dependencies>
    <dependency>
      <!-- Relocated into the agent's jar, so the application's own ASM is not affected. -->
      <groupId>org.ow2.asm</groupId>
      <artifactId>asm</artifactId>
      <optional>true</optional>
    </dependency>
  </dependencies>
  <build>
    <finalName>ringsim-agent</finalName>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>default-jar</id>
            <!-- early, so that "mvn test" of the other modules finds the agent -->
            <phase>process-classes</phase>
            <configuration>
              <forceCreation>true</forceCreation>
              <archive>
                <manifestEntries>
                  <Premain-Class>io.ringsim.agent.Agent</Premain-Class>
                  <Agent-Class>io.ringsim.agent.Agent</Agent-Class>
                  <Launcher-Agent-Class>io.ringsim.agent.Agent</Launcher-Agent-Class>
                  <Can-Retransform-Classes>true</Can-Retransform-Classes>
                </manifestEntries>
              </archive>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <phase>process-classes</phase>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <artifactSet>
                <includes>
                  <include>org.ow2.asm:asm</include>
                </includes>
              </artifactSet>
              <relocations>
                <relocation>
                  <pattern>org.objectweb.asm</pattern>
                  <shadedPattern>${ringsim.asm.package}</shadedPattern>
                </relocation>
              </relocations>
              <filters>
                <filter>
                  <artifact>org.ow2.asm:asm</artifact>
                  <excludes>
                    <exclude>module-info.class</exclude>
                    <exclude>META-INF/**</exclude>
                  </excludes>
                </filter>
              </filters>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Each build writes the jar again. With a new timestamp, Maven would recompile the tests of all other modules. -->
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>timestamp-of-newest-class</id>
            <phase>process-classes</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <touch>
                  <last>
                    <sort>
                      <date xmlns="antlib:org.apache.tools.ant.types.resources.comparators"/>
                      <fileset dir="${project.build.outputDirectory}" includes="**/*.class"/>
                    </sort>
                  </last>
                  <mergemapper to="${project.build.directory}/${project.build.finalName}.jar"/>
                </touch>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- JaCoCo cannot match classes that relocation has rewritten, so do not combine this profile with a release. -->
      <id>coverage</id>
      <properties>
        <ringsim.asm.package>org.objectweb.asm</ringsim.asm.package>
      </properties>
    </profile>
  </profiles>
</project>
