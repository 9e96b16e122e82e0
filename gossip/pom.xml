<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.ringsim</groupId>
    <artifactId>ringsim-parent</artifactId>
    <version>0.1.0</version>
  </parent>

  <artifactId>ringsim-gossip</artifactId>
  <name>ringsim-gossip</name>
  <description>Membership and failure detection: Cassandra's gossip, and the cluster layer on Akka Cluster.</description>

  <properties>
    <ringsim.module>io.ringsim.gossip</ringsim.module>
    <ringsim.forks>1</ringsim.forks>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.ringsim</groupId>
      <artifactId>ringsim-node</artifactId>
    </dependency>
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-cluster-typed_${ringsim.scala.binary}</artifactId>
    </dependency>
    <dependency>
      <groupId>io.ringsim</groupId>
      <artifactId>ringsim-runtime</artifactId>
      <type>test-jar</type>
    </dependency>
    <dependency>
      <groupId>io.ringsim</groupId>
      <artifactId>ringsim-node</artifactId>
      <type>test-jar</type>
    </dependency>
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-actor-testkit-typed_${ringsim.scala.binary}</artifactId>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Builds the agent before the tests that run under it. -->
      <groupId>io.ringsim</groupId>
      <artifactId>ringsim-agent</artifactId>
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
