<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.github.safekit-linux</groupId>
    <artifactId>safekit</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>safekit-lab</artifactId>
  <name>lab: real daemons on hosts made of namespaces</name>

  <properties>
    <!-- Acceptance tests need target/safekit and minutes: `make lab` runs them. -->
    <excludedGroups>lab</excludedGroups>
    <lab.parallel>false</lab.parallel>
    <lab.parallelism>1</lab.parallelism>
    <!-- On the machine's disk, these classes and whoever else uses it would wait for each other. -->
    <lab.disks>memory</lab.disks>
    <!-- Hundreds of processes live for seconds: Java's slower second compiler would take a third of
         the processor time, and the first one a fifth. Empty for what runs long: `make soak`. -->
    <lab.java.options>-XX:TieredStopAtLevel=1 -XX:CompileThresholdScaling=2</lab.java.options>
  </properties>

  <dependencies>
    <dependency>
      <groupId>com.networknt</groupId>
      <artifactId>json-schema-validator</artifactId>
      <version>3.0.9</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- Resolving modules would add a second to each suite. -->
          <useModulePath>false</useModulePath>
          <systemPropertyVariables>
            <lab.disks>${lab.disks}</lab.disks>
            <lab.java.options>${lab.java.options}</lab.java.options>
          </systemPropertyVariables>
          <properties>
            <configurationParameters>
              junit.jupiter.execution.timeout.default = ${test.timeout}
              junit.jupiter.execution.timeout.thread.mode.default = SEPARATE_THREAD
              junit.jupiter.execution.timeout.threaddump.enabled = true
              junit.jupiter.execution.parallel.enabled = ${lab.parallel}
              junit.jupiter.execution.parallel.mode.classes.default = concurrent
              junit.jupiter.execution.parallel.config.executor-service = worker_thread_pool
              junit.jupiter.execution.parallel.config.strategy = fixed
              junit.jupiter.execution.parallel.config.fixed.parallelism = ${lab.parallelism}
              junit.jupiter.execution.parallel.config.fixed.max-pool-size = ${lab.parallelism}
            </configurationParameters>
          </properties>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Each class has hosts of its own, so those of one Maven run can run side by side. -->
    <profile>
      <id>acceptance</id>
      <properties>
        <groups>lab</groups>
        <excludedGroups>none</excludedGroups>
        <lab.parallel>true</lab.parallel>
        <lab.parallelism>4</lab.parallelism>
      </properties>
    </profile>
    <!-- For classes that replicate many megabytes: only the second compiler makes encryption fast. -->
    <profile>
      <id>much-data</id>
      <properties>
        <lab.java.options>-XX:CompileThresholdScaling=4</lab.java.options>
      </properties>
    </profile>
  </profiles>
</project>
