apiVersion: ray.io/v1
kind: RayCluster
metadata: {name: ray}
spec:
  headGroupSpec:
    template: {spec: {containers: [{name: head, image: "rayproject/ray:2.46.0"}]}}
  workerGroupSpecs:
    - groupName: small
      replicas: 2
      template: {spec: {containers: [{name: worker, image: "rayproject/ray:2.46.0"}]}}
