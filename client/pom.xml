<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.qonnect</groupId><artifactId>qonnect</artifactId><version>0.2.0-SNAPSHOT</version></parent>
  <artifactId>client</artifactId>
  <name>QONNECT client: reads a federation and publishes to it</name>

  <properties><jvms>2</jvms></properties>

  <dependencies>
    <dependency><groupId>io.qonnect</groupId><artifactId>planner</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.qonnect</groupId><artifactId>admission</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.qonnect</groupId><artifactId>connections</artifactId></dependency>
    <dependency><groupId>io.qonnect</groupId><artifactId>admission</artifactId></dependency>
    <dependency><groupId>org.immutables</groupId><artifactId>value-annotations</artifactId></dependency>
    <dependency><groupId>io.qonnect</groupId><artifactId>kb-topics</artifactId></dependency>
    <dependency><groupId>io.qonnect</groupId><artifactId>demand</artifactId></dependency>
    <dependency><groupId>io.qonnect</groupId><artifactId>qos</artifactId></dependency>
    <!-- for the first span of a trace; a client has no metrics -->
    <dependency><groupId>io.qonnect</groupId><artifactId>telemetry</artifactId><exclusions>
      <exclusion><groupId>io.micrometer</groupId><artifactId>*</artifactId></exclusion>
      <exclusion><groupId>io.prometheus</groupId><artifactId>*</artifactId></exclusion>
    </exclusions></dependency>
    <dependency><groupId>io.qonnect</groupId><artifactId>planner</artifactId></dependency>
    <dependency><groupId>io.github.java-diff-utils</groupId><artifactId>java-diff-utils</artifactId></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId></dependency>
    <dependency><groupId>io.qonnect</groupId><artifactId>kb-topics</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit6</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-annotations</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>org.snakeyaml</groupId><artifactId>snakeyaml-engine</artifactId></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId></dependency>
  </dependencies>

</project>
