<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.ringsim</groupId>
    <artifactId>ringsim-parent</artifactId>
    <version>0.1.0</version>
  </parent>

  <artifactId>ringsim-streaming</artifactId>
  <name>ringsim-streaming</name>
  <description>Stream sessions, which transfer SSTables between nodes.</description>

  <properties>
    <ringsim.module>io.ringsim.streaming</ringsim.module>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.ringsim</groupId>
      <artifactId>ringsim-storage</artifactId>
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
  </dependencies>
</project>
