apiVersion: v1
kind: Namespace
metadata:
  name: etcd-operator
  # an admission policy in operator.yaml keeps new etcd clusters out of the namespace with this label
  labels:
    operatorlib.io/namespace-of: etcd-operator
  # it may contain etcd clusters, too
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
