# KubeRay 1.5.0. Put ray-operator on PATH, and copy its config/crd/bases to crds.
command: [ray-operator, --leader-election-namespace=default, --metrics-addr=0, "--health-probe-bind-address=127.0.0.1:{port}"]
setup: [crds]
steps:
  - apply: cluster.yaml
  - wait: RayCluster/ray status.desiredWorkerReplicas=2
  - apply: smaller.yaml
  - wait: RayCluster/ray status.desiredWorkerReplicas=1
  - delete: cluster.yaml
