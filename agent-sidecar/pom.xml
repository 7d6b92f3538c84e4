<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.qonnect</groupId><artifactId>qonnect</artifactId><version>0.2.0-SNAPSHOT</version></parent>
  <artifactId>agent-sidecar</artifactId>
  <name>QONNECT agent: runs in each member cluster</name>

  <properties><libraries.phase>package</libraries.phase></properties>

  <dependencies>
    <dependency><groupId>io.qonnect</groupId><artifactId>connections</artifactId></dependency>
    <dependency><groupId>org.immutables</groupId><artifactId>value-annotations</artifactId></dependency>
    <dependency><groupId>io.qonnect</groupId><artifactId>kb-topics</artifactId></dependency>
    <dependency><groupId>io.qonnect</groupId><artifactId>admission</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.qonnect</groupId><artifactId>demand</artifactId></dependency>
    <dependency><groupId>io.qonnect</groupId><artifactId>telemetry</artifactId></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId></dependency>
    <!-- the builders and protobuf classes of all kinds are excluded: the names of their class files alone would take memory in each cluster -->
    <dependency><groupId>io.kubernetes</groupId><artifactId>client-java</artifactId><exclusions>
      <exclusion><groupId>io.kubernetes</groupId><artifactId>client-java-api-fluent</artifactId></exclusion>
      <exclusion><groupId>io.kubernetes</groupId><artifactId>client-java-proto</artifactId></exclusion>
      <exclusion><groupId>com.google.protobuf</groupId><artifactId>*</artifactId></exclusion>
      <exclusion><groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId></exclusion>
      <exclusion><groupId>org.apache.commons</groupId><artifactId>commons-collections4</artifactId></exclusion>
    </exclusions></dependency>
    <dependency><groupId>com.squareup.okhttp3</groupId><artifactId>okhttp-jvm</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
    <dependency><groupId>io.qonnect</groupId><artifactId>kb-topics</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit6</artifactId><scope>test</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-core</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-annotations</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>io.kubernetes</groupId><artifactId>client-java-api</artifactId></dependency>
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-core</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId></dependency>
    <dependency><groupId>org.yaml</groupId><artifactId>snakeyaml</artifactId></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
        <executions><execution><id>test-jar</id><goals><goal>test-jar</goal></goals></execution></executions><configuration><archive><manifest>
        <addClasspath>true</addClasspath><classpathPrefix>lib/</classpathPrefix><mainClass>io.qonnect.agent.Main</mainClass></manifest></archive></configuration></plugin>
    </plugins>
  </build>
</project>
