<configuration>
  <turboFilter class="io.ringsim.server.ExpectedDisconnects"/>
  <appender name="stderr" class="io.ringsim.server.ThrottledConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>${ringsim.log.time:-}%level %logger{0}: %msg%n</pattern>
    </encoder>
  </appender>
  <logger name="io.ringsim" level="${ringsim.log.own:-${ringsim.log:-ERROR}}"/>
  <!-- ringsim up otherwise logs only errors, and would hide that a damaged index is rebuilt. -->
  <logger name="io.ringsim.storage.table.SecondaryIndex" level="${ringsim.log.own:-${ringsim.log:-WARN}}"/>
  <!-- Akka would warn, for each type of control message, that a host wraps its serializer in HandshakeSerializer. -->
  <logger name="akka.serialization.Serialization(akka://ringsim)" level="ERROR"/>
  <root level="${ringsim.log:-ERROR}">
    <appender-ref ref="stderr"/>
  </root>
</configuration>
