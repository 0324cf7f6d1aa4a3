image: localhost/etcd-operator:0.2.0-SNAPSHOT

# names of Secrets with registry credentials, for example [{name: registry}]
imagePullSecrets: []

# The namespaces whose etcd clusters the operator manages; they must exist. Empty means all. With names, the operator may
# read no Secret of any other namespace.
watchNamespaces: []

# one replica reconciles; the others keep their caches up to date and take over
replicas: 2

resources:
  requests:
    cpu: 250m
    memory: 192Mi
  limits:
    memory: 384Mi

# for all objects of the chart, except its CRDs
labels: {}
annotations: {}

podLabels: {}
podAnnotations: {}

# further variables of the container, as in a pod
env: []

nodeSelector: {}
topologySpreadConstraints: []
priorityClassName: ""
# added to the two with which the operator leaves a failed node after 30 seconds
tolerations: []
# replaces the preference for different nodes
affinity: {}

# The image has the user 65532, so no ID is set here, and OpenShift can choose its own.
podSecurityContext:
  runAsNonRoot: true
  seccompProfile:
    type: RuntimeDefault
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities:
    drop: [ALL]

monitoring:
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

# helm install --create-namespace creates the namespace, too; with true, the chart renders all of install.yaml
createNamespace: false
