# added to the two with which the operator leaves a failed node after 30 seconds
tolerations: []
# replaces the preference for different nodes
affinity: {}

# the API version of the CoreOS operator; without it, the API server need not reach webhookPort
serveV1beta2: true

# The duration of the operator's Lease. A longer one lets a write outlast slow admission webhooks, and delays the takeover after a crash.
leaseSeconds: 15

# admission policies that refuse deletions which would lose protected data or a CA, and refuse older CRDs
deletionPolicy: true
# an admission policy that warns of unsafe settings in an EtcdCluster
settingsPolicy: true

monitoring:
  # The label job in the PodMonitors, alerts and dashboards. Alerts for a control plane select all jobs that contain "etcd".
  jobs:
    operator: etcd-operator
    members: etcd-members
  # PodMonitors for the operator and for the members of its clusters; they need the CRDs of the Prometheus Operator
  podMonitors:
    enabled: false
    # those that your Prometheus selects by, for example {release: kube-prometheus-stack}
    labels: {}
    # for example 30s; empty means the interval of Prometheus
    interval: ""
  # a PrometheusRule; it needs the same CRDs
  alerts:
    enabled: false
    labels: {}
    # added to every alert, for example for routing
    alertLabels: {}
    # names of alerts to leave out
    disabled: []
    # where you can read the folder docs of this project; with it, runbook_url is a link and not a path
    docsUrl: ""
  # a ConfigMap with the label grafana_dashboard: "1", which Grafana's sidecar looks for
  dashboards:
    enabled: false
    labels: {}
    annotations: {}
