# Learners: replicas without a vote, as many as reads, streams and searches need.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: livedrop-learner
  labels: { app.kubernetes.io/name: livedrop }
spec:
  selector:
    matchLabels: { app.kubernetes.io/name: livedrop, app.kubernetes.io/component: learner }
  template:
    metadata:
      labels: { app.kubernetes.io/name: livedrop, app.kubernetes.io/component: learner }
      annotations: { prometheus.io/scrape: "true", prometheus.io/port: "8080" }
    spec:
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile: { type: RuntimeDefault }
      initContainers:
        - name: invite
          image: livedrop
          command: [/bin/sh, /etc/livedrop/invite]
          env:
            - { name: LIVEDROPCTL_PEER, value: "livedrop-1.livedrop-peers:9090,livedrop-2.livedrop-peers:9090,livedrop-3.livedrop-peers:9090" }
            - name: POD_IP
              valueFrom: { fieldRef: { fieldPath: status.podIP } }
            - { name: ADDRESS, value: "$(POD_IP):9090" }
            - { name: LEARNER_DATA, value: /var/lib/livedrop }
          resources:
            requests: { cpu: 50m, memory: 64Mi }
            limits: { memory: 64Mi }
          securityContext: &confined
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: config, mountPath: /etc/livedrop, readOnly: true }
            - { name: authority, mountPath: /authority, readOnly: true }
            - { name: invitation, mountPath: /invitation }
            - { name: data, mountPath: /var/lib/livedrop }
      containers:
        - name: livedropd
          image: livedrop
          # The token is needed at the first start only.
          command: [/bin/sh, -c, 'exec livedropd --join "$(cat /invitation/token)"']
          env:
            - name: POD_IP
              valueFrom: { fieldRef: { fieldPath: status.podIP } }
            - { name: LIVEDROP_NODE__PEER_ADDRESS, value: "$(POD_IP):9090" }
            - { name: LIVEDROP_NODE__HTTP_ADDRESS, value: "http://$(POD_IP):8080" }
          ports:
            - { name: http, containerPort: 8080 }
            - { name: peer, containerPort: 9090 }
          startupProbe:
            httpGet: { path: /livez, port: http }
            periodSeconds: 2
            failureThreshold: 1800
          livenessProbe:
            httpGet: { path: /livez, port: http }
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: { path: /readyz, port: http }
            periodSeconds: 2
            failureThreshold: 1
          resources:
            requests: { cpu: "1", memory: 2Gi }
            limits: { memory: 4Gi }
          securityContext: *confined
          volumeMounts:
            - { name: data, mountPath: /var/lib/livedrop }
            - { name: config, mountPath: /etc/livedrop, readOnly: true }
            - { name: invitation, mountPath: /invitation, readOnly: true }
      volumes:
        # A lost or rebooted learner is replaced by a new one, which copies the data from the others.
        - name: data
          emptyDir: { sizeLimit: 20Gi }
        - name: invitation
          emptyDir: { medium: Memory, sizeLimit: 1Mi }
        - name: config
          configMap: { name: livedrop-learner }
        - name: authority
          secret: { secretName: livedrop-authority, defaultMode: 0440 }
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: livedrop-learner
  labels: { app.kubernetes.io/name: livedrop }
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: livedrop-learner }
  minReplicas: 1
  maxReplicas: 8
  # If pod metrics are available to autoscalers, livedrop_event_streams (some 8,000 per node) is a better measure.
  metrics:
    - type: Resource
      resource: { name: cpu, target: { type: Utilization, averageUtilization: 70 } }
  behavior:
    # Streams reconnect slowly after a pod is removed, so scaling must not oscillate.
    scaleDown: { stabilizationWindowSeconds: 600 }
