<configuration>
  <appender name="ERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder><pattern>%d{HH:mm:ss.SSS} %-5level %-12.12thread %logger{20} %msg%n%ex{short}</pattern></encoder>
  </appender>
  <logger name="org.apache.kafka" level="WARN"/>
  <!-- Kafka logs an error whenever SizeLimitedConsumer ends a full poll -->
  <logger name="org.apache.kafka.clients.consumer.internals.CompletedFetch" level="OFF"/>
  <!-- logs every attempt while Kafka is unreachable; QONNECT logs the start and the end of an outage itself -->
  <logger name="org.apache.kafka.clients.NetworkClient" level="OFF"/>
  <!-- logs every request for a topic that this user may not read -->
  <logger name="org.apache.kafka.clients.Metadata" level="OFF"/>
  <logger name="org.apache.kafka.clients.admin.internals.AdminMetadataManager" level="OFF"/>
  <!-- warns about duplicate client ids, which occur only in tests -->
  <logger name="org.apache.kafka.common.utils.internals.AppInfoParser" level="ERROR"/>
  <logger name="org.apache.camel" level="WARN"/>
  <logger name="io.grpc" level="WARN"/>
  <logger name="io.vertx" level="WARN"/>
  <logger name="io.netty" level="WARN"/>
  <root level="INFO"><appender-ref ref="ERR"/></root>
</configuration>
