<configuration>
  <appender name="ERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder><pattern>%d{HH:mm:ss.SSS} %-5level %-12.12thread %logger{20} %msg%n%ex{short}</pattern></encoder>
  </appender>
  <logger name="org.apache.kafka" level="WARN"/>
  <!-- Kafka logs an error whenever SizeLimitedConsumer ends a full poll -->
  <logger name="org.apache.kafka.clients.consumer.internals.CompletedFetch" level="OFF"/>
  <!-- the ids of clients meet within one JVM only in tests -->
  <logger name="org.apache.kafka.common.utils.internals.AppInfoParser" level="ERROR"/>
  <root level="INFO"><appender-ref ref="ERR"/></root>
</configuration>
