apiVersion: example.com/v1
kind: Proxy
metadata: {name: hello}
spec: {logLevel: info, hosts: {allowed: [shop, blog, wiki, mail, chat]}, metrics: true}
