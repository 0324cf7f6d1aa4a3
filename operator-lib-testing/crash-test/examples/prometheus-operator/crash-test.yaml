# Prometheus Operator 0.86.1. Put its cmd/operator on PATH as prometheus-operator, and copy the CRDs
# alertmanagers and alertmanagerconfigs from its example/prometheus-operator-crd to crds.
command: [prometheus-operator, "--web.listen-address=127.0.0.1:{port}", "--prometheus-config-reloader=reloader:v0.86.1"]
setup: [crds]
steps:
  - apply: alertmanager.yaml
  - wait: StatefulSet/alertmanager-main exists
  - delete: alertmanager.yaml
