<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.qonnect</groupId><artifactId>qonnect</artifactId><version>0.2.0-SNAPSHOT</version></parent>
  <artifactId>signals</artifactId>
  <name>QONNECT signals: runs the sources of readings</name>

  <!-- The version of Camel is that of routes/kamelets, for the same reason. -->
  <dependencyManagement>
    <dependencies>
      <dependency><groupId>org.apache.camel</groupId><artifactId>camel-bom</artifactId><version>4.18.0</version><type>pom</type><scope>import</scope></dependency>
    </dependencies>
  </dependencyManagement>

  <properties><libraries.phase>package</libraries.phase></properties>

  <dependencies>
    <dependency><groupId>io.qonnect</groupId><artifactId>connections</artifactId></dependency>
    <dependency><groupId>io.qonnect</groupId><artifactId>kb-topics</artifactId></dependency>
    <dependency><groupId>io.qonnect</groupId><artifactId>admission</artifactId></dependency>
    <dependency><groupId>io.qonnect</groupId><artifactId>kb-topics</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.qonnect</groupId><artifactId>telemetry</artifactId></dependency>
    <dependency><groupId>org.apache.camel</groupId><artifactId>camel-core-engine</artifactId></dependency>
    <dependency><groupId>org.apache.camel</groupId><artifactId>camel-kamelet</artifactId></dependency>
    <dependency><groupId>org.apache.camel</groupId><artifactId>camel-yaml-dsl</artifactId></dependency>
    <dependency><groupId>org.apache.camel</groupId><artifactId>camel-timer</artifactId></dependency>
    <dependency><groupId>org.apache.camel</groupId><artifactId>camel-groovy</artifactId></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>org.apache.camel</groupId><artifactId>camel-api</artifactId></dependency>
    <dependency><groupId>org.apache.camel</groupId><artifactId>camel-core-model</artifactId></dependency>
    <dependency><groupId>org.apache.groovy</groupId><artifactId>groovy</artifactId></dependency>
  </dependencies>

  <build>
    <resources>
      <resource><directory>src/main/resources</directory></resource>
      <!-- The files instead of their jar: the tests of that module need the testbed, which needs this module. -->
      <resource><directory>../routes/kamelets/src/main/resources</directory></resource>
    </resources>
    <plugins>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId><configuration><archive><manifest>
        <addClasspath>true</addClasspath><classpathPrefix>lib/</classpathPrefix><mainClass>io.qonnect.signals.Main</mainClass></manifest></archive></configuration></plugin>
    </plugins>
  </build>
</project>
