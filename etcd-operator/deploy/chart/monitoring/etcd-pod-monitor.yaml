# Lets the Prometheus Operator scrape the members of all etcd clusters. Their port for metrics never uses TLS.
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: etcd-members
spec:
  namespaceSelector:
    any: true
  selector:
    matchLabels: {app: etcd}
    # other installations of etcd have the label app, too
    matchExpressions:
      - {key: etcd.database.coreos.com/cluster-uid, operator: Exists}
  podMetricsEndpoints:
    - port: metrics
      relabelings:
        - {action: replace, targetLabel: job, replacement: etcd-members}
        # the label that the operator's gauges of the cluster have
        - {action: replace, targetLabel: name, sourceLabels: [__meta_kubernetes_pod_label_etcd_cluster]}
