command: [kopf, run, --all-namespaces, --verbose, status.py]
setup: [crd.yaml]
steps:
  - apply: gadget.yaml
  - wait: Gadget/a status.phase=Ready
