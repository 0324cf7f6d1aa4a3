<configuration>
  <!-- JAVA_OPTS=-Dlog=INFO writes what the operators log to output.log -->
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="out" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{HH:mm:ss} %-5level %logger{0} %msg%n</pattern>
    </encoder>
  </appender>
  <root level="${log:-OFF}">
    <appender-ref ref="out"/>
  </root>
</configuration>
