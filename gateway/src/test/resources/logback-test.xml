<configuration>
  <!-- without this file, the command line's logback.xml would turn off what the tests of the log capture -->
  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder><pattern>%-5level %logger{0}: %msg%n</pattern></encoder>
  </appender>
  <logger name="io.qonnect" level="DEBUG"/>
  <root level="WARN"><appender-ref ref="stderr"/></root>
</configuration>
