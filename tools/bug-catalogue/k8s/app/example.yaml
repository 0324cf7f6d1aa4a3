apiVersion: example.com/v1
kind: App
metadata: {name: hello}
spec: {version: "1"}
