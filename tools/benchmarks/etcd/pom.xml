<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.operatorlib</groupId>
    <artifactId>operator-lib-parent</artifactId>
    <version>0.8.0-SNAPSHOT</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>
  <artifactId>etcd-benchmarks</artifactId>
  <name>etcd-benchmarks</name>
  <description>Measurements of the etcd operator. Its libraries would change the memory figures of the other benchmarks.</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.operatorlib</groupId>
      <artifactId>etcd-quickstart</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.operatorlib</groupId>
      <artifactId>test-support</artifactId>
    </dependency>
  </dependencies>
</project>
