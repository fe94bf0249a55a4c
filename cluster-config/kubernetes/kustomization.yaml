# A cluster of three voters, and learners that are added before an opening. Run `begin` first, once:
# see docs/operators/containers.md.
#
#   kubectl apply --kustomize cluster-config/kubernetes
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [voters.yaml, learners.yaml, services.yaml]
images:
  - { name: livedrop, newName: registry.example/livedrop, newTag: "0.9.0" }
# Changed files get a new name, so that nodes are restarted one by one.
configMapGenerator:
  - { name: livedrop, files: [livedrop.toml, invite] }
