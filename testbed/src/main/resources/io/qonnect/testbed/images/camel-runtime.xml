<?xml version="1.0" encoding="UTF-8"?>
<!-- A project like those that Camel K's operator generates. Building it fills the operator's Maven repository, and gives a
     Camel without routes. The operator can build only integrations of these extensions. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.qonnect</groupId>
  <artifactId>camel-runtime</artifactId>
  <version>1</version>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.quarkus.platform</groupId>
        <artifactId>quarkus-camel-bom</artifactId>
        <version>${platform}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.quarkus.platform</groupId>
        <artifactId>quarkus-bom</artifactId>
        <version>${platform}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>org.apache.camel.quarkus</groupId><artifactId>camel-quarkus-core</artifactId></dependency>
    <dependency><groupId>org.apache.camel.quarkus</groupId><artifactId>camel-quarkus-yaml-dsl</artifactId></dependency>
    <dependency><groupId>org.apache.camel.quarkus</groupId><artifactId>camel-quarkus-timer</artifactId></dependency>
    <dependency><groupId>org.apache.camel.quarkus</groupId><artifactId>camel-quarkus-log</artifactId></dependency>
    <dependency><groupId>org.apache.camel.quarkus</groupId><artifactId>camel-quarkus-kafka</artifactId></dependency>
    <dependency><groupId>org.apache.camel.quarkus</groupId><artifactId>camel-quarkus-http</artifactId></dependency>
    <dependency><groupId>org.apache.camel.quarkus</groupId><artifactId>camel-quarkus-platform-http</artifactId></dependency>
    <dependency><groupId>org.apache.camel.quarkus</groupId><artifactId>camel-quarkus-kamelet</artifactId></dependency>
    <dependency><groupId>org.apache.camel.quarkus</groupId><artifactId>camel-quarkus-bean</artifactId></dependency>
    <dependency><groupId>org.apache.camel.quarkus</groupId><artifactId>camel-quarkus-direct</artifactId></dependency>
    <dependency><groupId>org.apache.camel.quarkus</groupId><artifactId>camel-quarkus-microprofile-health</artifactId></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>io.quarkus</groupId>
        <artifactId>quarkus-maven-plugin</artifactId>
        <version>${platform}</version>
        <extensions>true</extensions>
        <executions>
          <execution><goals><goal>build</goal></goals></execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>com.google.cloud.tools</groupId>
        <artifactId>jib-maven-plugin</artifactId>
        <version>3.4.1</version>
        <dependencies>
          <dependency>
            <groupId>com.google.cloud.tools</groupId>
            <artifactId>jib-layer-filter-extension-maven</artifactId>
            <version>0.3.0</version>
          </dependency>
        </dependencies>
      </plugin>
    </plugins>
  </build>
</project>
