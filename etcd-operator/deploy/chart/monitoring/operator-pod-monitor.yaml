# Lets the Prometheus Operator scrape every replica of the etcd operator. Create it in the operator's namespace.
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: etcd-operator
spec:
  selector:
    matchLabels: {app: etcd-operator}
  podMetricsEndpoints:
    - port: http
      # without it, the label namespace of a cluster's gauges would be that of the operator
      honorLabels: true
      relabelings:
        - {action: replace, targetLabel: job, replacement: etcd-operator}
