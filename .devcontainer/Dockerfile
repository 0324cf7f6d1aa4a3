# What ./quickstart, mvn verify and the tutorials need. The scripts fetch etcd and PostgreSQL from Debian's packages.
FROM debian:13
RUN apt-get update \
    && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends \
        ca-certificates curl git iproute2 kubectl openjdk-25-jdk-headless procps
# Debian's Maven is too old
COPY --from=maven:3.10 /usr/share/maven /usr/share/maven
RUN ln -s /usr/share/maven/bin/mvn /usr/local/bin/mvn
# pods of other users must be able to read the fetched programs
ENV LANG=C.UTF-8 OPERATORLIB_CACHE=/var/cache/operatorlib
