FROM eclipse-temurin:25-jre
COPY target/lib /app/lib
COPY target/classes /app/classes
USER 65532:65532
ENV JAVA_TOOL_OPTIONS="-XX:MaxRAMPercentage=50 -XX:+ExitOnOutOfMemoryError"
ENTRYPOINT ["java", "-cp", "/app/classes:/app/lib/*", "com.example.site.SiteOperator"]
