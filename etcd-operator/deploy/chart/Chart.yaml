apiVersion: v2
name: etcd-operator
description: Clusters of etcd, from one manifest each. Install it once per Kubernetes cluster.
type: application
version: 0.2.0-SNAPSHOT
appVersion: 0.2.0-SNAPSHOT
# the rules of the custom resource definitions need it; the suffix admits the versions of cloud providers, such as 1.30.4-gke.1
kubeVersion: ">=1.30.0-0"
