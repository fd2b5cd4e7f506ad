<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.github.safekit-linux</groupId>
    <artifactId>safekit</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>safekit-bench</artifactId>
  <name>bench: what the installed product costs, measured on lab hosts</name>

  <dependencies>
    <dependency>
      <groupId>io.github.safekit-linux</groupId>
      <artifactId>safekit-lab</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.github.safekit-linux</groupId>
      <artifactId>safekit-linux</artifactId>
      <version>${project.version}</version>
    </dependency>
    <!-- Started as a program: for the order of the build. -->
    <dependency>
      <groupId>io.github.safekit-linux</groupId>
      <artifactId>safekit-sim</artifactId>
      <version>${project.version}</version>
    </dependency>
  </dependencies>
</project>
