# First run: mvn -Papp package
FROM eclipse-temurin:25-jre
WORKDIR /app
COPY target/app/lib lib
COPY target/app/classes.lst target/app/*.args ./
# a class archive fits only the JVM that made it
RUN java @archive.args
USER 65532:65532
ENTRYPOINT ["java", "@operator.args"]
