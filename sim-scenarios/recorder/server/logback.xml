<!-- One log for each process. The recorder reads the phases of an operation from it. -->
<configuration>
  <appender name="FILE" class="ch.qos.logback.core.FileAppender">
    <file>system.log</file>
    <encoder>
      <pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSS} %level %logger{0} - %msg%n</pattern>
    </encoder>
  </appender>
  <root level="INFO">
    <appender-ref ref="FILE"/>
  </root>
</configuration>
