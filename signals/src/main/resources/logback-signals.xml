<configuration>
  <appender name="ERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder><pattern>%d{HH:mm:ss.SSS} %-5level %logger{20} %msg%n%ex{short}</pattern></encoder>
  </appender>
  <logger name="org.apache" level="WARN"/>
  <!-- repeats the failed writes that KafkaReadingPublisher has logged -->
  <logger name="org.apache.camel.component.timer" level="ERROR"/>
  <root level="INFO"><appender-ref ref="ERR"/></root>
</configuration>
