# LeaderWorkerSet 0.8.0. Put its binary and its install manifest into this folder.
command: [./manager]
install: [install.yaml]
steps:
  - apply: group.yaml
  - wait: LeaderWorkerSet/g condition=Available
  - deleteChild: Service/g
  - wait: Service/g exists
