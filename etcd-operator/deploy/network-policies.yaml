# Network policies for the operator in the namespace etcd-operator, and for the etcd clusters of the namespace shop.
# They allow what the pods need if everything else is denied. Replace shop, monitoring, and the label of clients.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: etcd-operator
  namespace: etcd-operator
spec:
  podSelector:
    matchLabels: {app: etcd-operator}
  policyTypes: [Ingress, Egress]
  ingress:
    # the API server calls the webhook; it is no pod, so only an ipBlock could narrow this
    - ports: [{port: 9443}]
    - from:
        - namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: monitoring}
      ports: [{port: 8080}]
  egress:
    # the API server; policies see its own port, not that of the Service kubernetes
    - ports: [{port: 443}, {port: 6443}]
    - to:
        - namespaceSelector: {}
          podSelector:
            matchExpressions: [{key: app, operator: In, values: [etcd, etcd-restore]}]
      ports: [{port: 2379}]
    - to:
        - namespaceSelector: {}
          podSelector:
            matchLabels: {app: etcd-backup}
      ports: [{port: 2383}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: etcd-members
  namespace: shop
spec:
  podSelector: &members
    matchExpressions: [{key: app, operator: In, values: [etcd, etcd-restore]}]
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector: *members
      ports: [{port: 2379}, {port: 2380}, {port: 2382}]
    - from:
        - podSelector:
            matchLabels: {example.com/etcd-client: "true"}
        - podSelector:
            matchLabels: {app: etcd-backup}
        - namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: etcd-operator}
          podSelector:
            matchLabels: {app: etcd-operator}
      ports: [{port: 2379}]
    - from:
        - namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: monitoring}
      ports: [{port: 2381}]
  egress:
    - to:
        - podSelector: *members
      ports: [{port: 2379}, {port: 2380}, {port: 2382}]
---
# for continuous backups, whose state the operator polls
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: etcd-uploaders
  namespace: shop
spec:
  podSelector:
    matchLabels: {app: etcd-backup}
  policyTypes: [Ingress]
  ingress:
    - from:
        - namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: etcd-operator}
          podSelector:
            matchLabels: {app: etcd-operator}
      ports: [{port: 2383}]
---
# for backups, and for members: the first member of a restored cluster fetches the snapshot
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: etcd-snapshots-and-dns
  namespace: shop
spec:
  podSelector:
    matchExpressions: [{key: app, operator: In, values: [etcd, etcd-restore, etcd-backup]}]
  policyTypes: [Ingress, Egress]
  egress:
    - to:
        - podSelector:
            matchLabels: {app: etcd}
      ports: [{port: 2379}]
    # the object store and its identity provider
    - ports: [{port: 443}]
    # DNS; OpenShift's listens on 5353
    - ports:
        - {port: 53, protocol: UDP}
        - {port: 53, protocol: TCP}
        - {port: 5353, protocol: UDP}
        - {port: 5353, protocol: TCP}
