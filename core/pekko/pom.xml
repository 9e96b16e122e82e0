<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.ringsim</groupId>
    <artifactId>ringsim-core</artifactId>
    <version>0.1.0</version>
  </parent>

  <artifactId>ringsim-pekko</artifactId>
  <packaging>pom</packaging>
  <name>ringsim-pekko</name>
  <description>Builds the runtime and the agent for Apache Pekko, from the sources and tests of their Akka modules.</description>

  <modules>
    <module>agent</module>
    <module>runtime</module>
  </modules>

  <properties>
    <ringsim.translated>${project.build.directory}/generated-sources/pekko</ringsim.translated>
    <!-- The Akka modules have passed these checks. -->
    <jacoco.skip>true</jacoco.skip>
    <pmd.skip>true</pmd.skip>
    <spotless.check.skip>true</spotless.check.skip>
    <maven.test.skip>${ringsim.skips-pekko-tests}</maven.test.skip>
  </properties>

  <build>
    <sourceDirectory>${project.build.directory}/generated-sources/pekko/main/java</sourceDirectory>
    <testSourceDirectory>${project.build.directory}/generated-sources/pekko/test/java</testSourceDirectory>
    <resources>
      <resource>
        <directory>${ringsim.translated}/main/resources</directory>
      </resource>
    </resources>
    <testResources>
      <testResource>
        <directory>${ringsim.translated}/test/resources</directory>
      </testResource>
    </testResources>
    <pluginManagement>
      <plugins>
        <plugin>
          <artifactId>maven-antrun-plugin</artifactId>
          <executions>
            <execution>
              <id>translate</id>
              <phase>generate-sources</phase>
              <goals>
                <goal>run</goal>
              </goals>
              <configuration>
                <target>
                  <delete dir="${ringsim.translated}"/>
                  <copy todir="${ringsim.translated}" encoding="UTF-8">
                    <fileset dir="${ringsim.original}"/>
                    <filterchain>
                      <tokenfilter>
                        <!-- Class names, with dots or with slashes. A package name in a string needs AkkaNames.PACKAGE. -->
                        <replaceregex pattern="\bakka(?=(\.[a-z0-9]+)*\.[A-Z])" replace="org.apache.pekko" flags="g"/>
                        <replaceregex pattern="(?&lt;=[&quot;L|(])akka/" replace="org/apache/pekko/" flags="g"/>
                        <!-- Configuration paths, addresses, artifacts and actor names. -->
                        <replaceregex pattern="(?&lt;=\b|\\n)(?&lt;!test-)akka" replace="pekko" flags="g"/>
                        <!-- Artery's default port. -->
                        <replaceregex pattern="\b25520\b" replace="17355" flags="g"/>
                        <!-- Messages and Javadoc, except for references to one version or issue. -->
                        <replaceregex pattern="\b([Aa])n Akka\b" replace="\1 Pekko" flags="g"/>
                        <replaceregex pattern="\bAkka\b(?! (\d|issue|or Pekko|and Pekko))" replace="Pekko" flags="g"/>
                        <replaceregex pattern="\bringsim-(agent|runtime|host)\b(?!-pekko)" replace="\0-pekko" flags="g"/>
                      </tokenfilter>
                    </filterchain>
                  </copy>
                </target>
              </configuration>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <!-- No lint and no Error Prone: Pekko deprecates methods that have no replacement in Akka 2.6. -->
          <compilerArgs combine.self="override">
            <arg>-XDstringConcat=inline</arg>
          </compilerArgs>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
