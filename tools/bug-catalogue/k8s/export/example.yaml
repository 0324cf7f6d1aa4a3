apiVersion: example.com/v1
kind: Export
metadata: {name: hello}
spec: {suffix: first, text: Hello}
