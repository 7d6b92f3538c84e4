<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.qonnect</groupId>
  <artifactId>qonnect</artifactId>
  <version>0.2.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>QONNECT</name>
  <description>QoS-aware federated orchestrator for Kubernetes clusters in cloud, fog and edge</description>

  <modules>
    <module>kb-topics</module>
    <module>demand</module>
    <module>connections</module>
    <module>admission</module>
    <module>qos</module>
    <module>planner</module>
    <module>telemetry</module>
    <module>streams</module>
    <module>routes</module>
    <module>agent-sidecar</module>
    <module>signals</module>
    <module>client</module>
    <module>cli</module>
    <module>gateway</module>
    <module>testbed</module>
    <module>routes/kamelets</module>
    <module>integration-tests</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>
    <argLine />
    <slow.tests>slow</slow.tests>
    <!-- The console shows progress and failures. What tests log is in target/*-reports. -->
    <maven.test.redirectTestOutputToFile>true</maven.test.redirectTestOutputToFile>
    <!-- runnable modules set this to package, to get their libraries in target/lib -->
    <libraries.phase>none</libraries.phase>
    <!-- Class archives halve the start of each process, and images need their lists. They do not pay for the quick tests. -->
    <class-archive.skip>true</class-archive.skip>
    <!-- Each JVM takes seconds to warm up. Only modules that are built while no other one can be have two. -->
    <jvms>1</jvms>
    <!-- Most unit tests end before the optimizing compiler would pay. -->
    <jit.level>1</jit.level>
    <!-- By default, each concatenation of strings generates classes when it first runs, which slows down every start. -->
    <string.concatenation>-XDstringConcat=inline</string.concatenation>
    <kafka.version>4.4.0</kafka.version>
    <errorprone.version>2.54.0</errorprone.version>
    <immutables.version>2.12.3</immutables.version>
    <nullaway.version>0.14.4</nullaway.version>
  </properties>

  <!-- Imports: the first one that names an artifact wins, so their order matters. -->
  <dependencyManagement>
    <dependencies>
      <!-- one netty for jetcd (Vert.x 5 and grpc-netty disagree without it) -->
      <dependency><groupId>io.netty</groupId><artifactId>netty-bom</artifactId><version>4.2.22.Final</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>io.grpc</groupId><artifactId>grpc-bom</artifactId><version>1.86.0</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-bom</artifactId><version>4.37.1</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>com.fasterxml.jackson</groupId><artifactId>jackson-bom</artifactId><version>2.23.1</version><type>pom</type><scope>import</scope></dependency>
      <!-- kafka-clients declares slf4j 1.7: without this, logging goes silent -->
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-bom</artifactId><version>2.0.20</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>6.1.3</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.apache.camel</groupId><artifactId>camel-bom</artifactId><version>4.22.3</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-bom</artifactId><version>1.18.1</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-bom</artifactId><version>1.10.0</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-bom</artifactId><version>1.69.1</version><type>pom</type><scope>import</scope></dependency>

      <!-- modules of this project -->
      <dependency><groupId>io.qonnect</groupId><artifactId>kb-topics</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.qonnect</groupId><artifactId>kb-topics</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.qonnect</groupId><artifactId>demand</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.qonnect</groupId><artifactId>connections</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.qonnect</groupId><artifactId>admission</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.qonnect</groupId><artifactId>admission</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.qonnect</groupId><artifactId>qos</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.qonnect</groupId><artifactId>planner</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.qonnect</groupId><artifactId>planner</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.qonnect</groupId><artifactId>telemetry</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.qonnect</groupId><artifactId>streams</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.qonnect</groupId><artifactId>routes</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.qonnect</groupId><artifactId>agent-sidecar</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.qonnect</groupId><artifactId>agent-sidecar</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.qonnect</groupId><artifactId>signals</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.qonnect</groupId><artifactId>testbed</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.qonnect</groupId><artifactId>client</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.qonnect</groupId><artifactId>cli</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.qonnect</groupId><artifactId>gateway</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.qonnect</groupId><artifactId>gateway</artifactId><version>${project.version}</version><type>test-jar</type></dependency>

      <!-- direct dependencies -->
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>${kafka.version}</version></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-streams</artifactId><version>${kafka.version}</version>
        <!-- all stores are in memory, and RocksDB has 70 MB -->
        <exclusions><exclusion><groupId>org.rocksdb</groupId><artifactId>rocksdbjni</artifactId></exclusion></exclusions></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-streams-test-utils</artifactId><version>${kafka.version}</version></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId><version>${kafka.version}</version></dependency>
      <dependency><groupId>org.bitbucket.b_c</groupId><artifactId>jose4j</artifactId><version>0.9.7</version></dependency>
      <!-- exactly 0.8.7: earlier ones retry transactions whose outcome is unknown -->
      <dependency><groupId>io.etcd</groupId><artifactId>jetcd-core</artifactId><version>0.8.7</version></dependency>
      <!-- jetcd asks for 5.0.7, which our gRPC does not run with -->
      <dependency><groupId>io.vertx</groupId><artifactId>vertx-core</artifactId><version>5.2.5</version>
        <!-- This library brings Jackson 3, but also works with our Jackson 2. -->
        <exclusions><exclusion><groupId>tools.jackson.core</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
      <dependency><groupId>io.vertx</groupId><artifactId>vertx-grpc</artifactId><version>5.2.4</version></dependency>
      <dependency><groupId>io.vertx</groupId><artifactId>vertx-web</artifactId><version>5.2.4</version></dependency>
      <dependency><groupId>com.github.ben-manes.caffeine</groupId><artifactId>caffeine</artifactId><version>3.3.1</version></dependency>
      <dependency><groupId>com.bucket4j</groupId><artifactId>bucket4j_jdk17-core</artifactId><version>8.24.0</version></dependency>
      <dependency><groupId>org.webjars.npm</groupId><artifactId>preact</artifactId><version>10.28.0</version></dependency>
      <dependency><groupId>org.mvnpm</groupId><artifactId>htm</artifactId><version>3.1.1</version></dependency>
      <dependency><groupId>org.webjars.npm</groupId><artifactId>uplot</artifactId><version>1.6.30</version></dependency>
      <dependency><groupId>io.kubernetes</groupId><artifactId>client-java</artifactId>
        <version>27.0.1</version>
      </dependency>
      <dependency>
        <groupId>io.kubernetes</groupId>
        <artifactId>client-java-extended</artifactId>
        <version>27.0.1</version>
      </dependency>
      <!-- version 3 needs Jackson 3 -->
      <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><version>2.0.8</version></dependency>
      <dependency><groupId>io.github.java-diff-utils</groupId><artifactId>java-diff-utils</artifactId><version>4.18</version></dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>4.7.7</version></dependency>
      <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>1.6.10</version></dependency>
      <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>1.0.1</version></dependency>
      <dependency><groupId>org.snakeyaml</groupId><artifactId>snakeyaml-engine</artifactId><version>3.2</version></dependency>
      <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>3.27.7</version></dependency>
      <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><version>4.4.1</version></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit6</artifactId><version>1.5.1</version></dependency>
      <!-- Helm itself, as a library: the tests render and install the charts with it -->
      <dependency><groupId>com.marcnuri.helm-java</groupId><artifactId>helm-java</artifactId><version>0.0.21</version>
        <exclusions><exclusion><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId></exclusion></exclusions></dependency>
      <dependency><groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-chrome-driver</artifactId><version>4.55.0</version>
        <exclusions><exclusion><groupId>net.bytebuddy</groupId><artifactId>byte-buddy</artifactId></exclusion>
          <exclusion><groupId>org.jetbrains</groupId><artifactId>annotations</artifactId></exclusion></exclusions></dependency>
      <!-- The tests need only the script of axe-core from this jar. -->
      <dependency><groupId>com.deque.html.axe-core</groupId><artifactId>selenium</artifactId><version>4.14.1</version>
        <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
      <dependency><groupId>org.testcontainers</groupId><artifactId>testcontainers-kafka</artifactId><version>2.0.5</version></dependency>
      <!-- the tests decode the spans that processes send -->
      <dependency><groupId>io.opentelemetry.proto</groupId><artifactId>opentelemetry-proto</artifactId><version>1.11.0-alpha</version></dependency>
      <!-- coverage-guided fuzzing of decoders -->
      <dependency><groupId>com.code-intelligence</groupId><artifactId>jazzer</artifactId><version>0.30.0</version></dependency>

      <!-- parts of the libraries above that our code uses directly; they move with those -->
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><version>1.5.1</version></dependency>
      <dependency><groupId>io.kubernetes</groupId><artifactId>client-java-api</artifactId><version>27.0.1</version></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit6-api</artifactId><version>1.5.1</version></dependency>
      <!-- the line that camel-groovy is built with -->
      <dependency><groupId>org.apache.groovy</groupId><artifactId>groovy</artifactId><version>4.0.34</version></dependency>
      <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-core</artifactId><version>1.6.10</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId><version>1.87</version></dependency>
      <dependency><groupId>com.squareup.okio</groupId><artifactId>okio-jvm</artifactId><version>3.19.0</version></dependency>
      <dependency><groupId>io.vertx</groupId><artifactId>vertx-auth-common</artifactId><version>5.2.5</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><version>1.87</version></dependency>
      <dependency><groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-api</artifactId><version>4.55.0</version></dependency>
      <dependency><groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-chromium-driver</artifactId><version>4.55.0</version>
        <exclusions><exclusion><groupId>net.bytebuddy</groupId><artifactId>byte-buddy</artifactId></exclusion>
          <exclusion><groupId>org.jetbrains</groupId><artifactId>annotations</artifactId></exclusion></exclusions></dependency>
      <dependency><groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-remote-driver</artifactId><version>4.55.0</version>
        <exclusions><exclusion><groupId>net.bytebuddy</groupId><artifactId>byte-buddy</artifactId></exclusion>
          <exclusion><groupId>org.jetbrains</groupId><artifactId>annotations</artifactId></exclusion></exclusions></dependency>
      <dependency><groupId>org.testcontainers</groupId><artifactId>testcontainers</artifactId><version>2.0.5</version></dependency>

      <!-- pinned, because two libraries ask for different versions -->
      <dependency><groupId>com.google.guava</groupId><artifactId>guava</artifactId><version>33.8.0-jre</version></dependency>
      <dependency><groupId>at.yawk.lz4</groupId><artifactId>lz4-java</artifactId><version>1.17.1</version></dependency>
      <dependency><groupId>jakarta.annotation</groupId><artifactId>jakarta.annotation-api</artifactId><version>3.0.0</version></dependency>
      <dependency><groupId>com.squareup.okhttp3</groupId><artifactId>okhttp-jvm</artifactId><version>5.5.1</version></dependency>
      <dependency><groupId>com.google.code.gson</groupId><artifactId>gson</artifactId><version>2.15.0</version></dependency>
      <dependency><groupId>com.google.errorprone</groupId><artifactId>error_prone_annotations</artifactId><version>2.54.0</version></dependency>
      <dependency><groupId>commons-codec</groupId><artifactId>commons-codec</artifactId><version>1.23.0</version></dependency>
      <dependency><groupId>commons-io</groupId><artifactId>commons-io</artifactId><version>2.22.0</version></dependency>
      <dependency><groupId>org.apache.commons</groupId><artifactId>commons-lang3</artifactId><version>3.22.0</version></dependency>
      <dependency><groupId>org.yaml</groupId><artifactId>snakeyaml</artifactId><version>2.7</version></dependency>
      <dependency><groupId>org.scala-lang</groupId><artifactId>scala-library</artifactId><version>2.13.18</version></dependency>
      <dependency><groupId>org.scala-lang</groupId><artifactId>scala-reflect</artifactId><version>2.13.18</version></dependency>
      <dependency><groupId>org.immutables</groupId><artifactId>value-annotations</artifactId><version>${immutables.version}</version><scope>provided</scope></dependency>
      <dependency><groupId>com.github.seancfoley</groupId><artifactId>ipaddress</artifactId><version>5.6.2</version></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-api</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-params</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-engine</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-install-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-deploy-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-site-plugin</artifactId><version>3.22.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId><version>3.5.1</version>
          <!-- a build that compiles no tests still needs the test jars that other modules declare, if only empty ones -->
          <configuration><skip>false</skip></configuration></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-antrun-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-failsafe-plugin</artifactId><version>3.7.0</version>
          <!-- without nodelay, the JDK's HTTP server in tests delays each response by 40 ms -->
        <configuration><argLine>@{argLine} -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Dsun.net.httpserver.nodelay=true</argLine></configuration>
          <executions><execution><goals><goal>integration-test</goal><goal>verify</goal></goals></execution></executions></plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <!-- After a pull that changes the version, the launchers and the Dockerfile must not find two jars of a module. -->
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-clean-plugin</artifactId>
        <executions><execution><id>other-versions</id><phase>initialize</phase><goals><goal>clean</goal></goals>
          <configuration>
            <excludeDefaultDirectories>true</excludeDefaultDirectories>
            <filesets><fileset>
              <directory>${project.build.directory}</directory>
              <includes><include>*-SNAPSHOT*.jar</include><include>lib/*-SNAPSHOT.jar</include></includes>
              <excludes><exclude>**/*-${project.version}*.jar</exclude></excludes>
            </fileset></filesets>
          </configuration></execution></executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-enforcer-plugin</artifactId><version>3.8.0</version>
        <executions><execution><id>enforce</id><goals><goal>enforce</goal></goals><configuration><rules>
          <requireJavaVersion><version>[25,)</version></requireJavaVersion>
          <requireMavenVersion><version>[3.10.0,)</version></requireMavenVersion>
          <requirePluginVersions />
          <dependencyConvergence />
          <requireUpperBoundDeps />
          <bannedDependencies><excludes>
            <exclude>io.vertx:*:(,5.0.0-alpha)</exclude>
            <!-- a second Kubernetes client would add its own HTTP stack and models to every process -->
            <exclude>io.fabric8:*</exclude>
            <exclude>tools.jackson.core:*</exclude>
            <exclude>org.slf4j:slf4j-simple</exclude>
            <exclude>junit:junit</exclude>
          </excludes></bannedDependencies>
        </rules></configuration></execution></executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId><version>3.16.0</version>
        <configuration>
          <parameters>true</parameters>
          <compilerArgs><arg>${string.concatenation}</arg></compilerArgs>
          <annotationProcessorPaths>
            <path><groupId>org.immutables</groupId><artifactId>value</artifactId><version>${immutables.version}</version></path>
          </annotationProcessorPaths>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version>
        <executions>
          <!-- runnable modules: the manifest lists lib/ in a fixed order, which AppCDS needs -->
          <execution><id>lib</id><phase>${libraries.phase}</phase><goals><goal>copy-dependencies</goal></goals>
            <configuration><includeScope>runtime</includeScope><outputDirectory>${project.build.directory}/lib</outputDirectory></configuration></execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId><artifactId>spotless-maven-plugin</artifactId><version>3.12.0</version>
        <configuration><java><palantirJavaFormat><version>2.103.0</version></palantirJavaFormat></java></configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId><version>3.7.0</version>
        <!-- Without nodelay, the JDK's HTTP server in tests delays each
             response by 40 ms. -->
        <configuration><forkCount>${jvms}</forkCount><excludedGroups>${slow.tests}</excludedGroups><argLine>@{argLine} -XX:TieredStopAtLevel=${jit.level} -XX:+UseSerialGC -Dsun.net.httpserver.nodelay=true</argLine></configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Format, Error Prone, NullAway and declared dependencies: ./mvnw -Plint test -DskipTests. The compiler skips classes that are
         up to date, so this profile has a folder of its own. -->
    <profile><id>lint</id>
      <build><directory>${project.basedir}/target/lint</directory><plugins>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId><configuration>
          <showWarnings>true</showWarnings>
          <compilerArgs combine.children="append">
            <!-- off: path, classfile and options (third-party jars), processing (picocli), serial (Java serialization is not used) -->
            <arg>-Xlint:all,-processing,-serial,-path,-classfile,-options</arg>
            <arg>-Werror</arg>
            <arg>-XDcompilePolicy=simple</arg>
            <arg>--should-stop=ifError=FLOW</arg>
            <!-- off: MixedMutabilityReturnType and AnnotateFormatMethod (both need a further library), InlineFormatString (long templates have names) -->
            <arg>-Xplugin:ErrorProne -XepDisableWarningsInGeneratedCode -XepExcludedPaths:.*/target/lint/generated-.* -Xep:InvalidParam:OFF -Xep:MixedMutabilityReturnType:OFF -Xep:InlineFormatString:OFF -Xep:AnnotateFormatMethod:OFF -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true</arg>
          </compilerArgs>
          <annotationProcessorPaths combine.children="append">
            <path><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${errorprone.version}</version></path>
            <path><groupId>com.uber.nullaway</groupId><artifactId>nullaway</artifactId><version>${nullaway.version}</version></path>
          </annotationProcessorPaths>
        </configuration></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId><executions>
          <!-- a module declares what its code uses, and nothing else -->
          <execution><id>analyze</id><phase>process-test-classes</phase><goals><goal>analyze-only</goal></goals>
            <configuration>
              <failOnWarning>true</failOnWarning>
              <ignoreUnusedRuntime>true</ignoreUnusedRuntime>
              <!-- a library that only tests name may still be needed by another library at run time -->
              <ignoreAllNonTestScoped>true</ignoreAllNonTestScoped>
              <!-- found at run time, so no class names them -->
              <ignoredUnusedDeclaredDependencies>
                <dependency>org.junit.jupiter:*</dependency><dependency>org.immutables:value-annotations</dependency>
                <dependency>com.tngtech.archunit:archunit-junit6</dependency>
                <dependency>ch.qos.logback:logback-classic</dependency>
                <dependency>org.apache.camel:*</dependency>
                <dependency>io.grpc:grpc-xds</dependency>
                <dependency>com.deque.html.axe-core:selenium</dependency>
                <dependency>com.code-intelligence:jazzer</dependency>
              </ignoredUnusedDeclaredDependencies>
            </configuration></execution>
        </executions></plugin>
        <plugin><groupId>com.diffplug.spotless</groupId><artifactId>spotless-maven-plugin</artifactId>
          <executions><execution><phase>process-test-classes</phase><goals><goal>check</goal></goals></execution></executions></plugin>
      </plugins></build>
    </profile>
    <!-- the integration tests that need Kubernetes or a browser, or take minutes, instead of the quick tests -->
    <profile><id>integration</id><properties><class-archive.skip>false</class-archive.skip></properties>
      <build><plugins><plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId>
        <configuration><skipTests>true</skipTests></configuration></plugin></plugins></build>
    </profile>
    <!-- all tests, see docs/development/verification.md -->
    <profile><id>slow</id><properties><slow.tests /><class-archive.skip>false</class-archive.skip></properties></profile>
    <!-- a build to run, as `./qonnect` and releases make it -->
    <profile><id>quick</id>
      <properties><skipTests>true</skipTests><enforcer.skip>true</enforcer.skip><class-archive.skip>false</class-archive.skip></properties></profile>
    <!-- whoever names tests with -Dtest also wants to see what they print -->
    <profile><id>output</id><activation><property><name>test</name></property></activation>
      <properties><maven.test.redirectTestOutputToFile>false</maven.test.redirectTestOutputToFile></properties></profile>
    <!-- line and branch coverage of each module by its own tests: target/site/jacoco; `.ci/coverage` prints the table -->
    <profile><id>coverage</id>
      <build><plugins>
        <plugin><groupId>org.jacoco</groupId><artifactId>jacoco-maven-plugin</artifactId><version>0.8.16</version>
          <executions>
            <execution><id>agent</id><goals><goal>prepare-agent</goal></goals></execution>
            <execution><id>report</id><phase>verify</phase><goals><goal>report</goal></goals></execution>
          </executions></plugin>
      </plugins></build>
    </profile>
  </profiles>
</project>
