command: [kopf, run, --all-namespaces, --verbose, finalizer.py]
setup: [crd.yaml]
steps:
  - apply: gadget.yaml
  - wait: Gadget/a status.phase=Ready
