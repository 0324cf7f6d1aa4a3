# The configuration of a Prometheus that runs in the Kubernetes cluster without the Prometheus Operator.
# It gives the same targets and labels as the two PodMonitors. Prometheus needs the permission to list and watch pods.
global:
  scrape_interval: 30s
rule_files: [etcd-alerts.yaml, operator-alerts.yaml]
scrape_configs:
  - job_name: etcd-operator
    # without it, the label namespace of a cluster's gauges would be that of the operator
    honor_labels: true
    kubernetes_sd_configs:
      - role: pod
        namespaces: {names: [etcd-operator]}
        selectors: [{role: pod, label: app=etcd-operator}]
    relabel_configs:
      - {action: keep, source_labels: [__meta_kubernetes_pod_container_port_name], regex: http}
      - {action: drop, source_labels: [__meta_kubernetes_pod_phase], regex: Failed|Succeeded}
      - {target_label: namespace, source_labels: [__meta_kubernetes_namespace]}
      - {target_label: pod, source_labels: [__meta_kubernetes_pod_name]}
  - job_name: etcd-members
    kubernetes_sd_configs:
      - role: pod
        selectors: [{role: pod, label: "app=etcd,etcd.database.coreos.com/cluster-uid"}]
    relabel_configs:
      - {action: keep, source_labels: [__meta_kubernetes_pod_container_port_name], regex: metrics}
      - {action: drop, source_labels: [__meta_kubernetes_pod_phase], regex: Failed|Succeeded}
      - {target_label: namespace, source_labels: [__meta_kubernetes_namespace]}
      - {target_label: pod, source_labels: [__meta_kubernetes_pod_name]}
      - {target_label: name, source_labels: [__meta_kubernetes_pod_label_etcd_cluster]}
