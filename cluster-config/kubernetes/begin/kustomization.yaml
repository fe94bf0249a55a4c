# Creates a cluster, once, before anything else: `kubectl apply --kustomize cluster-config/kubernetes/begin`.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [begin.yaml]
images:
  - { name: livedrop, newName: registry.example/livedrop, newTag: "0.9.0" }
configMapGenerator:
  - { name: livedrop-begin, files: [livedrop.toml=begin.toml, begin] }
