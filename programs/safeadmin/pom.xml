<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.github.safekit-linux</groupId>
    <artifactId>safekit</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>safekit-safeadmin</artifactId>
  <name>safeadmin: the daemon of a node</name>

  <properties>
    <test.fixtures>${maven.multiModuleProjectDirectory}/libraries/node/src/fixtures/java</test.fixtures>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.github.safekit-linux</groupId>
      <artifactId>safekit-node</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.github.safekit-linux</groupId>
      <artifactId>safekit-replication</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>tools.jackson.jr</groupId>
      <artifactId>jackson-jr-objects</artifactId>
      <version>3.3.1</version>
    </dependency>
    <dependency>
      <groupId>at.favre.lib</groupId>
      <artifactId>bcrypt</artifactId>
      <version>0.10.2</version>
    </dependency>
    <dependency>
      <groupId>commons-codec</groupId>
      <artifactId>commons-codec</artifactId>
      <version>1.23.0</version>
    </dependency>
    <dependency>
      <groupId>com.unboundid</groupId>
      <artifactId>unboundid-ldapsdk</artifactId>
      <version>7.0.7</version>
    </dependency>
    <dependency>
      <groupId>com.nimbusds</groupId>
      <artifactId>oauth2-oidc-sdk</artifactId>
      <version>11.39.1</version>
    </dependency>
    <!-- Only started as a program: module-info.java does not let safeadmin use its classes. -->
    <dependency>
      <groupId>io.github.safekit-linux</groupId>
      <artifactId>safekit-module</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
