<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.qonnect</groupId><artifactId>qonnect</artifactId><version>0.2.0-SNAPSHOT</version></parent>
  <artifactId>testbed</artifactId>
  <name>QONNECT testbed: the laboratory</name>

  <properties><libraries.phase>package</libraries.phase><jvms>2</jvms></properties>

  <dependencies>
    <dependency><groupId>io.qonnect</groupId><artifactId>admission</artifactId></dependency>
    <dependency><groupId>io.qonnect</groupId><artifactId>connections</artifactId></dependency>
    <dependency><groupId>io.qonnect</groupId><artifactId>kb-topics</artifactId></dependency>
    <dependency><groupId>io.qonnect</groupId><artifactId>demand</artifactId></dependency>
    <dependency><groupId>io.qonnect</groupId><artifactId>qos</artifactId></dependency>
    <dependency><groupId>io.qonnect</groupId><artifactId>cli</artifactId></dependency>
    <dependency><groupId>io.qonnect</groupId><artifactId>planner</artifactId></dependency>
    <!-- the cores of all processes, for the simulation; they need none of the processes' libraries -->
    <dependency><groupId>io.qonnect</groupId><artifactId>streams</artifactId>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <!-- `up` starts the lead, so a build of this module builds it too -->
    <dependency><groupId>io.qonnect</groupId><artifactId>routes</artifactId><scope>runtime</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>io.qonnect</groupId><artifactId>agent-sidecar</artifactId>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <!-- `up` checks the file of sources before it starts anything -->
    <dependency><groupId>io.qonnect</groupId><artifactId>signals</artifactId>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <!-- `up` starts the gateway, so a build of this module builds it too -->
    <dependency><groupId>io.qonnect</groupId><artifactId>gateway</artifactId>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <!-- the simulation is built with the fixtures of the tests -->
    <dependency><groupId>io.qonnect</groupId><artifactId>kb-topics</artifactId><type>test-jar</type></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>io.qonnect</groupId><artifactId>client</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>jackson-dataformat-yaml</artifactId></dependency>
  </dependencies>

  <build>
    <resources>
      <resource><directory>src/main/resources</directory></resource>
      <!-- for the hub of `up`, also in archives, which have no charts -->
      <resource>
        <directory>../charts/qonnect-control/files</directory>
        <includes><include>*-crd.yaml</include><include>*-policy.yaml</include></includes>
        <targetPath>io/qonnect/testbed/federation</targetPath>
      </resource>
    </resources>
    <plugins>
      <!-- the command line with the commands of the laboratory, which `./qonnect` starts for them -->
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId><configuration><archive><manifest>
        <addClasspath>true</addClasspath><classpathPrefix>lib/</classpathPrefix><mainClass>io.qonnect.cli.Main</mainClass></manifest></archive></configuration></plugin>
      <!-- this is the last runnable module, so it builds the class archives of all; see class-archive.skip -->
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-antrun-plugin</artifactId>
        <executions><execution><id>class-archives</id><phase>package</phase><goals><goal>run</goal></goals>
          <configuration><skip>${class-archive.skip}</skip><target>
            <exec executable="${project.basedir}/src/main/jvm/archive-classes" failonerror="false" failifexecutionfails="false"
                output="${project.build.directory}/archive-classes.log" timeout="600000">
              <arg value="${java.home}" />
            </exec>
          </target></configuration></execution></executions></plugin>
    </plugins>
  </build>
</project>
