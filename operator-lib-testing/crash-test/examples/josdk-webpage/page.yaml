apiVersion: sample.javaoperatorsdk/v1
kind: WebPage
metadata: {name: hello}
spec: {exposed: false, html: "<html>Hello</html>"}
