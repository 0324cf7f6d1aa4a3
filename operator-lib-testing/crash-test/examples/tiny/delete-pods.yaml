command: [python3, tiny.py, delete_pods]
setup: [crd.yaml, web.yaml]
steps: [apply: gadget-1.yaml, wait: ConfigMap/settings data.size=1]
faults: [killed-after]
