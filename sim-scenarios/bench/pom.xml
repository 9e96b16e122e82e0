<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.ringsim</groupId>
    <artifactId>ringsim-sim-scenarios</artifactId>
    <version>0.1.0</version>
  </parent>

  <artifactId>ringsim-bench</artifactId>
  <name>ringsim-bench</name>
  <description>The benchmarks behind ringsim bench.</description>

  <properties>
    <ringsim.module>io.ringsim.bench</ringsim.module>
    <ringsim.is-application>true</ringsim.is-application>
    <ringsim.api.phase>none</ringsim.api.phase>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>

  <dependencies>
    <dependency>
      <!-- On the class path as ringsim.jar. -->
      <groupId>io.ringsim</groupId>
      <artifactId>ringsim-cli</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <!-- The baseline of the storage benchmark. -->
      <groupId>org.rocksdb</groupId>
      <artifactId>rocksdbjni</artifactId>
    </dependency>
    <dependency>
      <groupId>io.ringsim</groupId>
      <artifactId>ringsim-importer</artifactId>
      <type>test-jar</type>
    </dependency>
    <dependency>
      <groupId>io.ringsim</groupId>
      <artifactId>ringsim-simulator</artifactId>
      <type>test-jar</type>
    </dependency>
    <dependency>
      <groupId>io.ringsim</groupId>
      <artifactId>ringsim-cli</artifactId>
      <type>test-jar</type>
    </dependency>
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-actor-testkit-typed_${ringsim.scala.binary}</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- The benchmarks and their baselines. The launcher adds this jar to the class path of ringsim bench. -->
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <id>ringsim-bench.jar</id>
            <phase>${ringsim.bench-jar.phase}</phase>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <outputFile>${ringsim.root}/sim-scenarios/target/ringsim-bench.jar</outputFile>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <artifactSet>
                <!-- ringsim.jar has the other dependencies. -->
                <includes>
                  <include>io.ringsim:*</include>
                  <include>org.rocksdb:*</include>
                </includes>
              </artifactSet>
              <filters>
                <filter>
                  <artifact>*:*</artifact>
                  <excludes>
                    <exclude>**/module-info.class</exclude>
                    <exclude>META-INF/MANIFEST.MF</exclude>
                    <exclude>META-INF/INDEX.LIST</exclude>
                  </excludes>
                </filter>
              </filters>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
              </transformers>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
