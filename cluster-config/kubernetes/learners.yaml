# Learners: replicas without a vote, as many as the visitors of the next hour need.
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
            - name: LIVEDROPCTL_PEER
              value: livedrop-1.livedrop-peers:9090,livedrop-2.livedrop-peers:9090,livedrop-3.livedrop-peers:9090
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
            # Not in livedrop.toml, since a new voter is a learner too until it has caught up.
            - { name: LIVEDROP_SCALING__LEAVE_ON_STOP, value: "true" }
          ports:
            - { name: http, containerPort: 8080 }
            - { name: peer, containerPort: 9090 }
          startupProbe:
            httpGet: { path: /livez, port: http }
            periodSeconds: 2
            failureThreshold: 1800
          # A node refuses no probe, however busy it is. Only one that hangs for a minute is restarted.
          livenessProbe:
            httpGet: { path: /livez, port: http }
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
            # Shorter than http.drain_ms, so that a node that is only restarted is killed before it leaves the cluster.
            terminationGracePeriodSeconds: 1
          # A pod that cannot sell leaves the service if another one can, by the check `not_cut_off`. If none can, all
          # stay, so that the catalogue can be read.
          readinessProbe:
            httpGet: { path: "/readyz?exclude=leader&exclude=quorum", port: http }
            periodSeconds: 2
            # A busy pod must stay, or the others would get its load too.
            timeoutSeconds: 5
            failureThreshold: 1
          resources:
            requests: { cpu: "1", memory: 1Gi }
            limits: { memory: 4Gi }
          securityContext: *confined
          volumeMounts:
            - { name: data, mountPath: /var/lib/livedrop }
            - { name: config, mountPath: /etc/livedrop, readOnly: true }
            - { name: invitation, mountPath: /invitation, readOnly: true }
            - { name: secrets, mountPath: /secrets, readOnly: true }
            - { name: pages, mountPath: /pages, readOnly: true }
      volumes:
        # A lost or rebooted learner is replaced by a new one, which copies the data from the others.
        - name: data
          emptyDir: { sizeLimit: 20Gi }
        - name: invitation
          emptyDir: { medium: Memory, sizeLimit: 1Mi }
        - name: config
          configMap: { name: livedrop }
        - name: authority
          secret: { secretName: livedrop-authority, defaultMode: 0440 }
        # A rehearsal needs neither. A node that lacks a file of its configuration stops, and names it.
        - name: secrets
          secret: { secretName: livedrop-secrets, defaultMode: 0440, optional: true }
        - name: pages
          configMap: { name: livedrop-pages, optional: true }
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: livedrop-learner
  labels: { app.kubernetes.io/name: livedrop }
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: livedrop-learner }
  minReplicas: 1
  # The gauge is capped by scaling.learners_max.
  maxReplicas: 8
  # One pod for each learner that the next hour needs. An adapter must serve the gauge: see prometheus-adapter.yaml. It
  # stays up for scaling.linger_seconds after a peak, so the default stabilization is enough.
  metrics:
    - type: External
      external:
        metric: { name: livedrop_learners_needed }
        target: { type: AverageValue, averageValue: "1" }
