# A backup every six hours.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: livedrop-backup
  labels: { app.kubernetes.io/name: livedrop-backup }
spec:
  # Not on the hour, when drops open.
  schedule: "37 3,9,15,21 * * *"
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      # A failure raises an alert, and the next run repeats it.
      backoffLimit: 0
      # A run that hangs must end before the next one is due.
      activeDeadlineSeconds: 18000
      template:
        metadata:
          # Not `livedrop`: the service of that name would send clients to this pod.
          labels: { app.kubernetes.io/name: livedrop-backup }
        spec:
          restartPolicy: Never
          automountServiceAccountToken: false
          enableServiceLinks: false
          securityContext:
            runAsNonRoot: true
            runAsUser: 10001
            runAsGroup: 10001
            fsGroup: 10001
            fsGroupChangePolicy: OnRootMismatch
            seccompProfile: { type: RuntimeDefault }
          initContainers:
            # Only this container sees the CA's key. A certificate per run cannot expire unnoticed.
            - name: certificate
              image: livedrop
              command:
                - /bin/sh
                - -ec
                - |
                  cp -f /authority/authority.pem /credentials/
                  livedropctl cert client --role operator --name backup --days 1 --authority-dir /authority --dir /credentials
              resources:
                requests: { cpu: 50m, memory: 64Mi }
                limits: { memory: 64Mi }
              securityContext: &confined
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities: { drop: [ALL] }
              volumeMounts:
                - { name: authority, mountPath: /authority, readOnly: true }
                - { name: credentials, mountPath: /credentials }
          containers:
            - name: backup
              image: livedrop
              command: [livedrop-backup, run]
              envFrom:
                - secretRef: { name: livedrop-backup }
              env:
                - { name: BACKUP_DIR, value: /work }
                - { name: LIVEDROPCTL_ENDPOINTS, value: "http://livedrop-peers:8080" }
                - name: LIVEDROPCTL_PEER
                  value: livedrop-1.livedrop-peers:9090,livedrop-2.livedrop-peers:9090,livedrop-3.livedrop-peers:9090
                - { name: LIVEDROPCTL_AUTHORITY, value: /credentials/authority.pem }
                - { name: LIVEDROPCTL_CERTIFICATE, value: /credentials/operator-backup.pem }
              resources:
                # The disk holds the state twice, as a backup and restored, and in a full run the pictures.
                requests: { cpu: 250m, memory: 512Mi, ephemeral-storage: 5Gi }
                limits: { memory: 2Gi }
              securityContext: *confined
              volumeMounts:
                - { name: credentials, mountPath: /credentials, readOnly: true }
                - { name: work, mountPath: /work }
          volumes:
            - name: authority
              secret: { secretName: livedrop-authority, defaultMode: 0440 }
            - name: credentials
              emptyDir: { medium: Memory, sizeLimit: 1Mi }
            - name: work
              emptyDir: {}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: livedrop-backup
  labels: { app.kubernetes.io/name: livedrop-backup }
spec:
  # Backups are taken at the peer port.
  podSelector:
    matchLabels: { app.kubernetes.io/name: livedrop }
  policyTypes: [Ingress]
  ingress:
    - ports: [{ port: peer }]
      from:
        - podSelector:
            matchLabels: { app.kubernetes.io/name: livedrop-backup }
