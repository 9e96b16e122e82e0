<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.ringsim</groupId>
    <artifactId>ringsim-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>ringsim-junit</artifactId>
  <name>ringsim-junit</name>
  <description>A ring of real nodes inside a test, for applications that use Cassandra.</description>

  <properties>
    <ringsim.module>io.ringsim.junit</ringsim.module>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.ringsim</groupId>
      <artifactId>ringsim-cql</artifactId>
    </dependency>
    <dependency>
      <groupId>io.ringsim</groupId>
      <artifactId>ringsim-gossip</artifactId>
    </dependency>
    <dependency>
      <groupId>io.ringsim</groupId>
      <artifactId>ringsim-storage</artifactId>
    </dependency>
    <dependency>
      <groupId>io.ringsim</groupId>
      <artifactId>ringsim-streaming</artifactId>
    </dependency>
    <dependency>
      <groupId>at.yawk.lz4</groupId>
      <artifactId>lz4-java</artifactId>
    </dependency>
    <dependency>
      <!-- whoever tests with JUnit has it -->
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-api</artifactId>
      <scope>provided</scope>
      <optional>true</optional>
    </dependency>
    <dependency>
      <!-- the application brings its driver, if it is this one -->
      <groupId>org.apache.cassandra</groupId>
      <artifactId>java-driver-core</artifactId>
      <scope>provided</scope>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.springframework.data</groupId>
      <artifactId>spring-data-cassandra</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-persistence-typed_${ringsim.scala.binary}</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-persistence-cassandra_${ringsim.scala.binary}</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
