<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.ringsim</groupId>
    <artifactId>ringsim-sim-scenarios</artifactId>
    <version>0.1.0</version>
  </parent>

  <artifactId>ringsim-verification</artifactId>
  <name>ringsim-verification</name>
  <description>Tests of the whole: the architecture, the public API, the pages, the launcher and the examples. It has no main code.</description>

  <properties>
    <ringsim.module>io.ringsim.verification</ringsim.module>
    <ringsim.is-application>true</ringsim.is-application>
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.ringsim</groupId>
      <artifactId>ringsim-cli</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.ringsim</groupId>
      <artifactId>ringsim-junit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.ringsim</groupId>
      <artifactId>ringsim-bench</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.ringsim</groupId>
      <artifactId>ringsim-cli</artifactId>
      <type>test-jar</type>
    </dependency>
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
    </dependency>
    <dependency>
      <groupId>io.ringsim</groupId>
      <artifactId>ringsim-runtime-pekko</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.ringsim</groupId>
      <artifactId>ringsim-agent-pekko</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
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
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- Only the examples need these, which have the same class names as their Akka counterparts. -->
          <classpathDependencyExcludes>
            <exclude>io.ringsim:ringsim-runtime-pekko</exclude>
            <exclude>io.ringsim:ringsim-agent-pekko</exclude>
          </classpathDependencyExcludes>
        </configuration>
        <executions>
          <execution>
            <id>default-test</id>
            <configuration>
              <excludedGroups>packaged</excludedGroups>
            </configuration>
          </execution>
          <execution>
            <!-- With -Pprocesses: the launcher and the jars, used as the pages say. -->
            <id>packaged</id>
            <phase>${ringsim.processes.phase}</phase>
            <goals>
              <goal>test</goal>
            </goals>
            <configuration>
              <groups>packaged</groups>
              <properties>
                <configurationParameters>
                  junit.jupiter.execution.parallel.enabled = true
                  junit.jupiter.execution.parallel.config.strategy = fixed
                  junit.jupiter.execution.parallel.config.fixed.parallelism = 3
                  junit.jupiter.execution.parallel.config.fixed.max-pool-size = 3
                </configurationParameters>
              </properties>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- With -Pprocesses: installs the artifacts in a scratch repository, and runs the projects in examples/ against it. -->
        <artifactId>maven-invoker-plugin</artifactId>
        <version>3.10.1</version>
        <executions>
          <execution>
            <id>examples</id>
            <phase>${ringsim.processes.phase}</phase>
            <goals>
              <goal>install</goal>
              <goal>run</goal>
            </goals>
            <configuration>
              <scope>test</scope>
              <projectsDirectory>${ringsim.root}/examples</projectsDirectory>
              <cloneProjectsTo>${project.build.directory}/examples</cloneProjectsTo>
              <localRepositoryPath>${project.build.directory}/repository</localRepositoryPath>
              <settingsFile>src/test/resources/examples-settings.xml</settingsFile>
              <mergeUserSettings>true</mergeUserSettings>
              <goals>
                <goal>test</goal>
              </goals>
              <properties>
                <failIfNoTests>true</failIfNoTests>
                <argLine>${ringsim.test.jvm}</argLine>
              </properties>
              <parallelThreads>2</parallelThreads>
              <timeoutInSeconds>600</timeoutInSeconds>
              <failIfNoProjects>true</failIfNoProjects>
              <streamLogsOnFailures>true</streamLogsOnFailures>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
