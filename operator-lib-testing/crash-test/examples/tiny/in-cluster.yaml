# Like a program that knows only rest.InClusterConfig(), this ends at once without the variables of a pod.
command: [sh, -c, 'test -n "$KUBERNETES_SERVICE_HOST" && exec python3 tiny.py copy']
setup: [crd.yaml]
steps: [apply: gadget-1.yaml, wait: Gadget/a status.size=1]
