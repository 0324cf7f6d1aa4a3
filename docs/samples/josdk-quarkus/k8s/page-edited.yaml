apiVersion: example.com/v1
kind: Page
metadata: {name: a}
spec: {text: Welcome}
