apiVersion: example.com/v1
kind: Binding
metadata: {name: a}
spec: {suffix: first, source: source}
