# sample-operators/webpage of the Java Operator SDK 5.2.3. Copy its jar and its dependencies to lib.
command: [java, "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", -cp, "lib/*", io.javaoperatorsdk.operator.sample.WebPageOperator]
setup: [crd.yaml]
steps:
  - apply: page.yaml
  - wait: Deployment/hello exists
  - delete: page.yaml
parallel: 1 # it listens on port 8080
