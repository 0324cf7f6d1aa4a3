apiVersion: v1
kind: Namespace
metadata:
  name: etcd-operator
  # it may contain etcd clusters, too
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
