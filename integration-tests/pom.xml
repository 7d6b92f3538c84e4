<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.qonnect</groupId><artifactId>qonnect</artifactId><version>0.2.0-SNAPSHOT</version></parent>
  <artifactId>integration-tests</artifactId>
  <name>QONNECT integration tests</name>
  <properties>
    <jvms>2</jvms>
    <skip.quick>false</skip.quick>
    <skip.integration>true</skip.integration>
    <!-- Tests that send at a fixed rate or run many clusters. A second test beside one of them overloads a small machine. -->
    <heavy.tests>**/real/*IT.java, **/demo/*IT.java, **/BadVersionIT.java, **/GatewayLoadIT.java, **/PausedLeadIT.java, **/ServerLossIT.java, **/SoakIT.java, **/UpgradeIT.java</heavy.tests>
  </properties>

  <dependencies>
    <dependency><groupId>io.qonnect</groupId><artifactId>connections</artifactId></dependency>
    <dependency><groupId>io.qonnect</groupId><artifactId>admission</artifactId></dependency>
    <dependency><groupId>io.qonnect</groupId><artifactId>kb-topics</artifactId></dependency>
    <dependency><groupId>io.qonnect</groupId><artifactId>demand</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.qonnect</groupId><artifactId>streams</artifactId></dependency>
    <dependency><groupId>io.qonnect</groupId><artifactId>routes</artifactId></dependency>
    <dependency><groupId>io.qonnect</groupId><artifactId>agent-sidecar</artifactId></dependency>
    <dependency><groupId>io.qonnect</groupId><artifactId>testbed</artifactId></dependency>
    <dependency><groupId>io.qonnect</groupId><artifactId>cli</artifactId></dependency>
    <dependency><groupId>io.qonnect</groupId><artifactId>gateway</artifactId></dependency>
    <dependency><groupId>io.qonnect</groupId><artifactId>kb-topics</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.qonnect</groupId><artifactId>agent-sidecar</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.qonnect</groupId><artifactId>planner</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.qonnect</groupId><artifactId>gateway</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>com.marcnuri.helm-java</groupId><artifactId>helm-java</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.testcontainers</groupId><artifactId>testcontainers-kafka</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.opentelemetry.proto</groupId><artifactId>opentelemetry-proto</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-xds</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-chrome-driver</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.deque.html.axe-core</groupId><artifactId>selenium</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit6</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><scope>test</scope></dependency>
    <!-- for gateways with a hub in the JVM of a test: the agent's dependency on the client leaves out what informers need -->
    <dependency><groupId>io.kubernetes</groupId><artifactId>client-java</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>jackson-dataformat-yaml</artifactId></dependency>
    <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-api</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-netty</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-protobuf</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-stub</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-common</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport</artifactId></dependency>
    <dependency><groupId>io.qonnect</groupId><artifactId>client</artifactId></dependency>
    <dependency><groupId>io.qonnect</groupId><artifactId>planner</artifactId></dependency>
    <dependency><groupId>io.qonnect</groupId><artifactId>signals</artifactId>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>io.vertx</groupId><artifactId>vertx-core</artifactId></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId></dependency>
    <dependency><groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-api</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-chromium-driver</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-remote-driver</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.testcontainers</groupId><artifactId>testcontainers</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- Marked tests run concurrently, and classes run in two JVMs, because many tests mostly wait. -->
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId><configuration>
        <properties><configurationParameters>
          junit.jupiter.execution.parallel.enabled=true
          junit.jupiter.execution.parallel.config.executor-service=FORK_JOIN_POOL
        </configurationParameters></properties>
      </configuration></plugin>
      <!-- Integration tests run concurrently, too. Those of the lead have leases of two seconds, so they run only beside tests that mostly
           wait. Those on the shared federation run alone, because its nine clusters use both cores. -->
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-failsafe-plugin</artifactId>
        <!-- By default, the empty namespace of a moved application stays for a minute, which is too long for tests. -->
        <configuration><environmentVariables>
          <QONNECT_NAMESPACE_STAYS_SECONDS>0</QONNECT_NAMESPACE_STAYS_SECONDS>
        </environmentVariables><excludedGroups>${slow.tests}</excludedGroups><runOrder>alphabetical</runOrder></configuration>
        <executions>
          <execution><id>quick</id><goals><goal>integration-test</goal><goal>verify</goal></goals>
            <configuration><skip>${skip.quick}</skip><includes><include>**/WholePathIT.java</include></includes></configuration></execution>
          <execution><id>default</id><goals><goal>integration-test</goal><goal>verify</goal></goals>
            <configuration><skip>${skip.integration}</skip><forkCount>${jvms}</forkCount>
              <excludes><exclude>**/lead/*IT.java</exclude><exclude>**/SimApiServerIT.java</exclude><exclude>**/WholePathIT.java</exclude>
                <exclude>**/federation/*IT.java</exclude><exclude>${heavy.tests}</exclude></excludes></configuration></execution>
          <execution><id>lead</id><goals><goal>integration-test</goal><goal>verify</goal></goals>
            <configuration><skip>${skip.integration}</skip><forkCount>${jvms}</forkCount>
              <includes><include>**/lead/*IT.java</include><include>**/SimApiServerIT.java</include></includes>
              <excludes><exclude>${heavy.tests}</exclude></excludes></configuration></execution>
          <execution><id>federation</id><goals><goal>integration-test</goal><goal>verify</goal></goals>
            <configuration><skip>${skip.integration}</skip><includes><include>**/federation/*IT.java</include></includes></configuration></execution>
          <!-- The shared federation runs until its JVM ends, so the heavy tests run in another one, one at a time. -->
          <execution><id>heavy</id><goals><goal>integration-test</goal><goal>verify</goal></goals>
            <configuration><skip>${skip.integration}</skip><includes><include>${heavy.tests}</include></includes></configuration></execution>
        </executions></plugin>
    </plugins>
  </build>

  <profiles>
    <profile><id>integration</id><properties><skip.quick>true</skip.quick><skip.integration>false</skip.integration></properties></profile>
    <profile><id>slow</id><properties><skip.integration>false</skip.integration></properties>
      <!-- the OpenID provider of LoginIT -->
      <build><plugins><plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution><id>keycloak</id><phase>pre-integration-test</phase><goals><goal>unpack</goal></goals>
            <configuration><outputDirectory>${project.build.directory}/keycloak</outputDirectory><artifactItems><artifactItem>
              <groupId>org.keycloak</groupId><artifactId>keycloak-quarkus-dist</artifactId><version>26.7.3</version><type>tar.gz</type>
            </artifactItem></artifactItems></configuration></execution></executions></plugin></plugins></build>
    </profile>
    <!-- -Dit.test applies to every execution regardless of its includes, so only one may run tests. -->
    <profile><id>named</id><activation><property><name>it.test</name></property></activation>
      <properties><jvms>1</jvms><skip.quick>true</skip.quick><skip.integration>false</skip.integration></properties>
      <build><plugins><plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-failsafe-plugin</artifactId>
        <executions><execution><id>lead</id><phase>none</phase></execution><execution><id>federation</id><phase>none</phase></execution><execution><id>heavy</id><phase>none</phase></execution></executions></plugin></plugins></build>
    </profile>
  </profiles>
</project>
