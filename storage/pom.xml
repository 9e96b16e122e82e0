<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.ringsim</groupId>
    <artifactId>ringsim-parent</artifactId>
    <version>0.1.0</version>
  </parent>

  <artifactId>ringsim-storage</artifactId>
  <name>ringsim-storage</name>
  <description>The storage engine of a node: commit log, memtables and SSTables.</description>

  <properties>
    <ringsim.module>io.ringsim.storage</ringsim.module>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.ringsim</groupId>
      <artifactId>ringsim-node</artifactId>
    </dependency>
    <dependency>
      <groupId>at.yawk.lz4</groupId>
      <artifactId>lz4-java</artifactId>
    </dependency>
    <dependency>
      <!-- An application that uses ZstdCompressor adds it. -->
      <groupId>com.github.luben</groupId>
      <artifactId>zstd-jni</artifactId>
      <scope>provided</scope>
      <optional>true</optional>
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
      <groupId>io.ringsim</groupId>
      <artifactId>ringsim-ring</artifactId>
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
      <groupId>com.google.jimfs</groupId>
      <artifactId>jimfs</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
