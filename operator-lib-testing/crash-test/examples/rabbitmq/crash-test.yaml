# RabbitMQ cluster operator 2.19.0. Put its binary and its install manifest into this folder.
command: [./manager]
install: [install.yaml]
steps:
  - apply: cluster.yaml
  - wait: RabbitmqCluster/r condition=ReconcileSuccess
  - apply: reconfigured.yaml
  - wait: ConfigMap/r-server-conf data.userDefinedConfiguration.conf=*channel_max*200*
