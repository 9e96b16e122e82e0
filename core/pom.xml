<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.ringsim</groupId>
    <artifactId>ringsim-parent</artifactId>
    <version>0.1.0</version>
  </parent>

  <artifactId>ringsim-core</artifactId>
  <packaging>pom</packaging>
  <name>ringsim-core</name>
  <description>The simulation runtime, the ring, the node and CQL.</description>

  <modules>
    <module>agent</module>
    <module>runtime</module>
    <module>pekko</module>
    <module>ring</module>
    <module>node</module>
    <module>cql</module>
  </modules>
</project>
