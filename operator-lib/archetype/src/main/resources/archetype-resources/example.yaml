apiVersion: ${apiGroup}/v1
kind: ${kind}
metadata:
  name: hello
spec:
  title: Hello
  page: I am served by an operator.
