# k8s.io/sample-controller 0.36.4. Put it on PATH, and copy its artifacts/examples/crd-status-subresource.yaml to crds.
command: [sample-controller, -kubeconfig, "{kubeconfig}"]
setup: [crds]
steps:
  - apply: foo.yaml
  - wait: Deployment/example-foo spec.replicas=1
  - apply: larger.yaml
  - wait: Deployment/example-foo spec.replicas=3
  - delete: foo.yaml
