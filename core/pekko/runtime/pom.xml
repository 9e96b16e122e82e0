<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.ringsim</groupId>
    <artifactId>ringsim-pekko</artifactId>
    <version>0.1.0</version>
  </parent>

  <artifactId>ringsim-runtime-pekko</artifactId>
  <name>ringsim-runtime-pekko</name>
  <description>Deterministic simulation of any Pekko actors: one thread, virtual time and seeded scheduling.</description>

  <properties>
    <ringsim.module>io.ringsim.runtime</ringsim.module>
    <ringsim.original>${project.basedir}/../../runtime/src</ringsim.original>
    <ringsim.agent>${project.basedir}/../agent/target/ringsim-agent-pekko.jar</ringsim.agent>
    <!-- The full tier checks the translation with three classes: actors, a cluster, and persistence. -->
    <ringsim.pekko.tests>RacesTest, ClusterTest, SimulatedJournalTest</ringsim.pekko.tests>
    <ringsim.forks>1</ringsim.forks>
  </properties>

  <dependencies>
    <dependency>
      <!-- The application brings its own Pekko, with or without a cluster. -->
      <groupId>org.apache.pekko</groupId>
      <artifactId>pekko-actor-typed_${ringsim.scala.binary}</artifactId>
      <version>${ringsim.pekko.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.pekko</groupId>
      <artifactId>pekko-stream_${ringsim.scala.binary}</artifactId>
      <version>${ringsim.pekko.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.pekko</groupId>
      <artifactId>pekko-cluster-typed_${ringsim.scala.binary}</artifactId>
      <version>${ringsim.pekko.version}</version>
      <scope>provided</scope>
      <optional>true</optional>
      <exclusions>
        <exclusion>
          <groupId>org.lmdbjava</groupId>
          <artifactId>lmdbjava</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.apache.pekko</groupId>
      <artifactId>pekko-persistence_${ringsim.scala.binary}</artifactId>
      <version>${ringsim.pekko.version}</version>
      <scope>provided</scope>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.apache.pekko</groupId>
      <artifactId>pekko-persistence-query_${ringsim.scala.binary}</artifactId>
      <version>${ringsim.pekko.version}</version>
      <scope>provided</scope>
      <optional>true</optional>
    </dependency>
    <dependency>
      <!-- For io.ringsim.runtime.junit. -->
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-api</artifactId>
      <scope>provided</scope>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
      <scope>provided</scope>
      <optional>true</optional>
    </dependency>
    <dependency>
      <!-- Builds the agent before the tests that run under it. -->
      <groupId>io.ringsim</groupId>
      <artifactId>ringsim-agent-pekko</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.pekko</groupId>
      <artifactId>pekko-actor-testkit-typed_${ringsim.scala.binary}</artifactId>
      <version>${ringsim.pekko.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.pekko</groupId>
      <artifactId>pekko-cluster-sharding-typed_${ringsim.scala.binary}</artifactId>
      <version>${ringsim.pekko.version}</version>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>org.lmdbjava</groupId>
          <artifactId>lmdbjava</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.apache.pekko</groupId>
      <artifactId>pekko-persistence-typed_${ringsim.scala.binary}</artifactId>
      <version>${ringsim.pekko.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <includes>
            <include>${ringsim.pekko.tests}</include>
          </includes>
        </configuration>
        <executions>
          <execution>
            <id>default-test</id>
            <configuration>
              <excludedGroups>agent | ${ringsim.excluded.tag}</excludedGroups>
            </configuration>
          </execution>
          <execution>
            <id>with-agent</id>
            <phase>${ringsim.test.phase}</phase>
            <goals>
              <goal>test</goal>
            </goals>
            <configuration>
              <groups>agent</groups>
              <reportNameSuffix>agent</reportNameSuffix>
              <argLine>${ringsim.test.jvm} "-javaagent:${ringsim.agent}"</argLine>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>nightly</id>
      <properties>
        <ringsim.pekko.tests>*Test</ringsim.pekko.tests>
      </properties>
    </profile>
  </profiles>
</project>
