# The template of a rehearsal, which never starts by itself:
#
#   kubectl create job --from=cronjob/livedrop-rehearsal rehearsal
apiVersion: batch/v1
kind: CronJob
metadata:
  name: livedrop-rehearsal
  labels: { app.kubernetes.io/name: livedrop-rehearsal }
spec:
  schedule: "@yearly"
  suspend: true
  jobTemplate:
    spec:
      backoffLimit: 0
      # The copy has address keys, so one that is forgotten must not stay.
      activeDeadlineSeconds: 14400
      template:
        metadata:
          labels: { app.kubernetes.io/name: livedrop-rehearsal }
        spec:
          restartPolicy: Never
          automountServiceAccountToken: false
          enableServiceLinks: false
          securityContext:
            runAsNonRoot: true
            runAsUser: 10001
            runAsGroup: 10001
            fsGroup: 10001
            seccompProfile: { type: RuntimeDefault }
          containers:
            - name: rehearsal
              image: livedrop
              command: [livedrop-backup, rehearse]
              envFrom:
                - secretRef: { name: livedrop-backup }
              env:
                - { name: TMPDIR, value: /work }
              resources:
                requests: { cpu: 250m, memory: 1Gi, ephemeral-storage: 5Gi }
                limits: { memory: 2Gi }
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities: { drop: [ALL] }
              volumeMounts:
                - { name: work, mountPath: /work }
          volumes:
            - name: work
              emptyDir: {}
