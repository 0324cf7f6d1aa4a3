command: [python3, tiny.py, delete_pods_safely]
setup: [crd.yaml, web.yaml]
steps: [apply: gadget-1.yaml, wait: Gadget/a status.size=1]
faults: [killed-after]
