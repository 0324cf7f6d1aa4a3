<configuration>
  <!-- the local cluster says a lot: -Doperatorlib.log=INFO shows it -->
  <appender name="STDOUT" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level [%thread] %logger{0} %msg%n</pattern>
    </encoder>
  </appender>
  <root level="${operatorlib.log:-OFF}">
    <appender-ref ref="STDOUT"/>
  </root>
</configuration>
