<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.github.safekit-linux</groupId>
    <artifactId>safekit</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>safekit-linux</artifactId>
  <name>linux: every native or privileged act</name>

  <properties>
    <!-- Only the second compiler makes native calls free of allocations, which BootTest checks. -->
    <test.compiler.level>4</test.compiler.level>
    <test.jvm.arguments>--enable-native-access=safekit.linux</test.jvm.arguments>
  </properties>
</project>
