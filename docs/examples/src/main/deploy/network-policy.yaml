apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: site-operator
  namespace: site-operator
spec:
  podSelector:
    matchLabels:
      app: site-operator
  policyTypes: [Ingress]
  ingress:
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: monitoring
    ports:
    - port: http
