<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.github.safekit-linux</groupId>
    <artifactId>safekit</artifactId>
    <version>1.0.0-SNAPSHOT</version>
  </parent>
  <artifactId>safekit-house</artifactId>
  <name>house: rules for the classes of all parts</name>

  <dependencies>
    <!-- Their classes are looked at, so they are compiled before. -->
    <dependency>
      <groupId>io.github.safekit-linux</groupId>
      <artifactId>safekit-bench</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.github.safekit-linux</groupId>
      <artifactId>safekit-cli</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.github.safekit-linux</groupId>
      <artifactId>safekit-module</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.github.safekit-linux</groupId>
      <artifactId>safekit-safeadmin</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.github.safekit-linux</groupId>
      <artifactId>safekit-web</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.github.safekit-linux</groupId>
      <artifactId>safekit-notifier</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
