command: [python3, tiny.py, race]
setup: [crd.yaml]
steps: [apply: gadget-1.yaml, wait: Gadget/a status.phase=Ready]
faults: [server-error]
