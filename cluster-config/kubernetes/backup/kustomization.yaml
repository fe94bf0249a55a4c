# Scheduled backups. Create the secret `livedrop-backup` first: see docs/operators/containers.md.
#
#   kubectl apply --kustomize cluster-config/kubernetes/backup
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [backup.yaml, sales.yaml, rehearsal.yaml]
images:
  - { name: livedrop, newName: registry.example/livedrop, newTag: "0.9.0" }
