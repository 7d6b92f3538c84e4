<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.qonnect</groupId><artifactId>qonnect</artifactId><version>0.2.0-SNAPSHOT</version></parent>
  <artifactId>streams</artifactId>
  <name>QONNECT streams: intake, assess, score</name>

  <properties><libraries.phase>package</libraries.phase></properties>

  <dependencies>
    <dependency><groupId>io.qonnect</groupId><artifactId>admission</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.qonnect</groupId><artifactId>admission</artifactId></dependency>
    <dependency><groupId>io.qonnect</groupId><artifactId>connections</artifactId></dependency>
    <dependency><groupId>io.qonnect</groupId><artifactId>kb-topics</artifactId></dependency>
    <dependency><groupId>io.qonnect</groupId><artifactId>demand</artifactId></dependency>
    <dependency><groupId>io.qonnect</groupId><artifactId>telemetry</artifactId></dependency>
    <dependency><groupId>io.qonnect</groupId><artifactId>qos</artifactId></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-streams</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>io.qonnect</groupId><artifactId>kb-topics</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-streams-test-utils</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit6</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-core</artifactId></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit6-api</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId><configuration><archive><manifest>
        <addClasspath>true</addClasspath><classpathPrefix>lib/</classpathPrefix><mainClass>io.qonnect.streams.Main</mainClass></manifest></archive></configuration></plugin>
    </plugins>
  </build>
</project>
