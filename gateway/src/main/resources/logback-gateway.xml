<configuration>
  <appender name="ERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <!-- Messages quote what users have written, which must not begin a line of its own. -->
    <encoder><pattern>%d{HH:mm:ss.SSS} %-5level %logger{20} %replace(%msg){'[\p{Cc}\u2028\u2029]', ' '}%n%replace(%ex{short}){'[\p{Cc}\u2028\u2029&amp;&amp;[^\t]](?=[^\t])', ' '}%nopex</pattern></encoder>
  </appender>
  <logger name="org.apache" level="WARN"/>
  <!-- Kafka logs an error whenever SizeLimitedConsumer ends a full poll -->
  <logger name="org.apache.kafka.clients.consumer.internals.CompletedFetch" level="OFF"/>
  <logger name="io.netty" level="WARN"/>
  <!-- The hub reports the failures of its informer and its election once a minute, in its own words. -->
  <logger name="io.kubernetes" level="OFF"/>
  <root level="INFO"><appender-ref ref="ERR"/></root>
</configuration>
