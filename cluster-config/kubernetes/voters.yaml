# The voters. Three tolerate the loss of one, five of two; more of them make writes slower, not faster.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: livedrop
  labels: { app.kubernetes.io/name: livedrop }
spec:
  serviceName: livedrop-peers
  replicas: 3
  # Pods are livedrop-1, -2 and -3. Node ids are different: each new node gets the next one.
  ordinals: { start: 1 }
  # After an outage of all pods, the first becomes ready only when the second is up. Updates are still one by one.
  podManagementPolicy: Parallel
  # Scaling down, even to zero, must not delete data.
  persistentVolumeClaimRetentionPolicy: { whenDeleted: Retain, whenScaled: Retain }
  # A node must be ready for this time before the next one is updated.
  minReadySeconds: 5
  selector:
    matchLabels: { app.kubernetes.io/name: livedrop, app.kubernetes.io/component: voter }
  template:
    metadata:
      labels: { app.kubernetes.io/name: livedrop, app.kubernetes.io/component: voter }
      annotations: { prometheus.io/scrape: "true", prometheus.io/port: "8080" }
    spec:
      automountServiceAccountToken: false
      # Transfers leadership, waits for http.drain_ms, and completes pending requests.
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        # Keeps the permissions of private files in the data directory.
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          labelSelector: &voters
            matchLabels: { app.kubernetes.io/name: livedrop, app.kubernetes.io/component: voter }
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: *voters
      initContainers:
        - name: invite
          image: livedrop
          command: [/bin/sh, /etc/livedrop/invite]
          env:
            - name: LIVEDROPCTL_PEER
              value: livedrop-1.livedrop-peers:9090,livedrop-2.livedrop-peers:9090,livedrop-3.livedrop-peers:9090
            - name: POD_NAME
              valueFrom: { fieldRef: { fieldPath: metadata.name } }
            - name: POD_IP
              valueFrom: { fieldRef: { fieldPath: status.podIP } }
            - { name: ADDRESS, value: "$(POD_NAME).livedrop-peers:9090" }
            - { name: HOSTS, value: "$(POD_NAME).livedrop-peers,$(POD_IP)" }
            - { name: DATA, value: /var/lib/livedrop }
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
            - { name: data, mountPath: /var/lib/livedrop, readOnly: true }
      containers:
        - name: livedropd
          image: livedrop
          # The token is needed at the first start only.
          command: [/bin/sh, -c, 'exec livedropd --join "$(cat /invitation/token)"']
          env:
            - name: POD_NAME
              valueFrom: { fieldRef: { fieldPath: metadata.name } }
            - { name: LIVEDROP_NODE__PEER_ADDRESS, value: "$(POD_NAME).livedrop-peers:9090" }
            - { name: LIVEDROP_NODE__HTTP_ADDRESS, value: "http://$(POD_NAME).livedrop-peers:8080" }
          ports:
            - { name: http, containerPort: 8080 }
            - { name: peer, containerPort: 9090 }
          # A node does not respond until there is a majority, however long that takes.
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
          # A pod that cannot sell leaves the service if another one can, by the check `not_cut_off`. If none can, all
          # stay, so that the catalogue can be read.
          readinessProbe:
            httpGet: { path: "/readyz?exclude=leader&exclude=quorum", port: http }
            periodSeconds: 2
            # A busy pod must stay, or the others would get its load too.
            timeoutSeconds: 5
            failureThreshold: 1
          resources:
            # The request is enough for a small shop. The limit has room for full caches (see [storage] in
            # config.defaults.toml), all connections, and the process that converts a picture.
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
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOncePod]
        # Use the fastest disks available: every purchase waits for a sync.
        resources: { requests: { storage: 20Gi } }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: livedrop
  labels: { app.kubernetes.io/name: livedrop }
spec:
  # Machines are drained one by one: without two of three voters there would be no purchases.
  maxUnavailable: 1
  selector:
    matchLabels: { app.kubernetes.io/name: livedrop, app.kubernetes.io/component: voter }
