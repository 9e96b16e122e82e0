<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.ringsim</groupId>
    <artifactId>ringsim-core</artifactId>
    <version>0.1.0</version>
  </parent>

  <artifactId>ringsim-runtime</artifactId>
  <name>ringsim-runtime</name>
  <description>Deterministic simulation of any Akka actors: one thread, virtual time and seeded scheduling.</description>

  <properties>
    <ringsim.module>io.ringsim.runtime</ringsim.module>
    <ringsim.test-jar.phase>package</ringsim.test-jar.phase>
    <!-- These tests check the agent's bytecode, so the JVM verifies it in both tiers. -->
    <ringsim.tier.jvm/>
  </properties>

  <dependencies>
    <dependency>
      <!-- The application brings its own Akka, with or without a cluster. -->
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-actor-typed_${ringsim.scala.binary}</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-stream_${ringsim.scala.binary}</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-cluster-typed_${ringsim.scala.binary}</artifactId>
      <scope>provided</scope>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-persistence_${ringsim.scala.binary}</artifactId>
      <scope>provided</scope>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-persistence-query_${ringsim.scala.binary}</artifactId>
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
      <artifactId>ringsim-agent</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-actor-testkit-typed_${ringsim.scala.binary}</artifactId>
    </dependency>
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-cluster-sharding-typed_${ringsim.scala.binary}</artifactId>
    </dependency>
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-persistence-typed_${ringsim.scala.binary}</artifactId>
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
        <artifactId>maven-surefire-plugin</artifactId>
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
</project>
