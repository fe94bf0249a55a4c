# The services for clients and for nodes.
apiVersion: v1
kind: Service
metadata:
  name: livedrop
  labels: { app.kubernetes.io/name: livedrop }
spec:
  # For clients: any ready node. An ingress with TLS goes in front; it must not pass /metrics on.
  selector: { app.kubernetes.io/name: livedrop }
  ports:
    - { name: http, port: 80, targetPort: http }
---
apiVersion: v1
kind: Service
metadata:
  name: livedrop-peers
  labels: { app.kubernetes.io/name: livedrop }
spec:
  # Gives each voter a DNS name. Nodes must find each other before any of them is ready.
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app.kubernetes.io/name: livedrop, app.kubernetes.io/component: voter }
  ports:
    - { name: peer, port: 9090, targetPort: peer }
    - { name: http, port: 8080, targetPort: http }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: livedrop
  labels: { app.kubernetes.io/name: livedrop }
spec:
  # The peer port is for nodes, and for operators working in a node's pod. Certificates are required anyway.
  podSelector:
    matchLabels: { app.kubernetes.io/name: livedrop }
  policyTypes: [Ingress]
  ingress:
    - ports: [{ port: http }]
    - ports: [{ port: peer }]
      from:
        - podSelector:
            matchLabels: { app.kubernetes.io/name: livedrop }
