# examples/02-children of kopf. Copy its example.py here and examples/crd.yaml to crds; install kopf and pykube-ng.
command: [kopf, run, --all-namespaces, example.py]
setup: [crds]
steps:
  - apply: object.yaml
  - wait: Pod/a-* exists
