# What ./quickstart, mvn verify and the tutorials need. The scripts fetch etcd and PostgreSQL from Debian's packages.
FROM debian:13
RUN apt-get update \
    && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends \
        ca-certificates curl default-jdk-headless git iproute2 kubectl maven procps
# pods of other users must be able to read the fetched programs
ENV LANG=C.UTF-8 OPERATORLIB_CACHE=/var/cache/operatorlib
