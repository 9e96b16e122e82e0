<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>com.example</groupId>
  <artifactId>class-paths</artifactId>
  <version>1.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <description>A first test with ringsim-junit on the class paths of ten applications. The tests are in src/, by framework.</description>

  <modules>
    <module>driver-4.17.0</module>
    <module>driver-4.19.0</module>
    <module>driver-4.19.2</module>
    <module>akka-2.6.19</module>
    <module>akka-scala-2.12</module>
    <module>pekko-scala-3</module>
    <module>driver-3-junit-4</module>
    <module>kafka-testng</module>
    <module>spring-boot-3</module>
    <module>spring-boot-4</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <maven.compiler.parameters>true</maven.compiler.parameters>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- Otherwise the JVM warns about Akka's use of sun.misc.Unsafe and LZ4's native code. -->
    <argLine>--sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED</argLine>
    <framework>jupiter</framework>
  </properties>

  <build>
    <testSourceDirectory>../src/${framework}</testSourceDirectory>
    <testResources>
      <testResource>
        <directory>../src/resources</directory>
      </testResource>
    </testResources>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.7.0</version>
      </plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.11.0</version>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- A profile only so that verify.groovy can compare the dependencies with and without the library. -->
      <id>ringsim</id>
      <activation>
        <property>
          <name>!without-ringsim</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>io.ringsim</groupId>
          <artifactId>ringsim-junit</artifactId>
          <version>0.1.0</version>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
