apiVersion: kopf.dev/v1
kind: KopfExample
metadata: {name: a}
spec: {duration: 1m}
