<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.ringsim</groupId>
    <artifactId>ringsim-core</artifactId>
    <version>0.1.0</version>
  </parent>

  <artifactId>ringsim-ring</artifactId>
  <name>ringsim-ring</name>
  <description>Tokens, replication, range movements, rows and schemas as immutable values. Depends on the JDK only.</description>

  <properties>
    <ringsim.module>io.ringsim.ring</ringsim.module>
    <ringsim.test-jar.phase>package</ringsim.test-jar.phase>
    <ringsim.forks>1</ringsim.forks>
  </properties>

  <dependencies>
    <dependency>
      <!-- For seeded randomness. -->
      <groupId>io.ringsim</groupId>
      <artifactId>ringsim-runtime</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.ringsim</groupId>
      <artifactId>ringsim-runtime</artifactId>
      <type>test-jar</type>
    </dependency>
  </dependencies>
</project>
