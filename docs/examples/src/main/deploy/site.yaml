apiVersion: v1
kind: ConfigMap
metadata:
  name: pages
data:
  index.html: Hello
---
apiVersion: example.com/v1
kind: Site
metadata:
  name: hello
spec:
  files: pages
  host: www.example.com
