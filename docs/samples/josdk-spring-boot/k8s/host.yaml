apiVersion: example.com/v1
kind: Host
metadata: {name: a}
spec: {address: 192.0.2.1}
