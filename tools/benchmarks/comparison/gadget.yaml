# The resource of the training run that creates the class archive.
apiVersion: bench.example.io/v1
kind: Gadget
metadata: {name: one}
spec: {text: x}
