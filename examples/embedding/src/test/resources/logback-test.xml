<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <!-- The tests inject faults, and assert on warnings instead of printing them. -->
    <filter class="ch.qos.logback.classic.filter.ThresholdFilter">
      <level>ERROR</level>
    </filter>
    <encoder>
      <pattern>%-5level %logger{0}: %msg%n</pattern>
    </encoder>
  </appender>
  <logger name="com.example" level="INFO"/>
  <root level="WARN">
    <appender-ref ref="console"/>
  </root>
</configuration>
