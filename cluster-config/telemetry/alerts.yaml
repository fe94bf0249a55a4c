# Alerts for Prometheus: `rule_files: [alerts.yaml]`. Each describes its effect on the shop, and the first steps.
# `promtool test rules alerts_test.yaml` tests the urgent ones.
groups:
  - name: livedrop
    rules:
      - alert: LivedropNothingCanBeSold
        # After losing the others a node still reports its last leader, so livedrop_raft_has_leader is not sufficient.
        expr: max(livedrop_raft_has_quorum) == 0 or absent(livedrop_raft_term)
        for: 10s
        labels: {severity: page}
        annotations:
          summary: No leader has a quorum, so nothing can be sold
          action: "`livedropctl status` names the nodes that do not respond; bring a majority of the voters back"
      - alert: LivedropWritesBlocked
        expr: max(livedrop_raft_writes_blocked) == 1
        for: 10s
        labels: {severity: page}
        annotations:
          summary: "The leader has a quorum, but its writes do not complete, so nothing can be sold"
          action: "`livedropctl status` names the voters that store no entries; check their logs and disks, then restart or replace them"
      - alert: LivedropNodeDown
        expr: up{job="livedrop"} == 0
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} does not respond; the cluster may not survive another failure"
          action: "`livedropctl status` says how many more failures the cluster survives; start the node, or replace it"
      - alert: LivedropNodeUnhealthy
        expr: max by (peer) (livedrop_member_healthy) == 0
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: "Node {{ $labels.peer }} cannot call the leader or keep up with it; if it votes, the cluster survives one failure fewer"
          action: "`livedropctl status` says why, and how many failures the cluster survives; repair the link that it names, or restart or replace the node"
      - alert: LivedropSettingsDiffer
        # Nodes differ for some minutes while a change is rolled out.
        expr: max by (peer) (livedrop_member_differing_options) > 0
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "Node {{ $labels.peer }} differs from the others in options that must be the same on every node"
          action: "`livedropctl status` names the options; correct the configuration and restart the node"
      - alert: LivedropErrors
        expr: >-
          sum(rate(livedrop_component_failed_requests_total[1m]))
          / sum(rate(livedrop_component_requests_total[1m])) > 0.01
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $value | humanizePercentage }} of the requests fail"
          action: "/ops/errors and `livedropctl errors` list the causes"
      - alert: LivedropServiceErrors
        expr: sum by (component) (rate(livedrop_component_errors_total[5m])) > 0.1
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "The service {{ $labels.component }} keeps having errors"
          action: "/ops/errors and `livedropctl errors` list the causes"
      - alert: LivedropPurchasesSlow
        expr: histogram_quantile(0.95, sum by (le) (rate(livedrop_purchase_duration_seconds_bucket[1m]))) > 0.5
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "A purchase takes {{ $value | humanizeDuration }} (p95); the target is half a second"
          action: "look for the bottleneck: the queue (propose wait), the disk (log sync), a lagging majority"
      - alert: LivedropNodeFull
        expr: max_over_time(livedrop_http_full[1m]) > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} has no room for more connections or streams, so pages get their news late"
          action: "add a learner with `livedropctl member invite --learner`, or raise the limit of open files"
      - alert: LivedropOverloaded
        expr: sum(rate(livedrop_propose_refused_total[1m])) > 0
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $value | humanize }} commands per second are refused because they would wait too long"
          action: "the leader's disk or CPU is at its limit; let fewer drops open at the same time"
      - alert: LivedropDiskSlow
        expr: histogram_quantile(0.99, sum by (le, instance) (rate(livedrop_log_sync_duration_seconds_bucket[5m]))) > 0.1
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "Syncing the log takes {{ $value | humanizeDuration }} (p99) on {{ $labels.instance }}"
          action: "look at the disk, and leave the leader where it is; if most disks are slow, raise limits.request_deadline_ms"
      - alert: LivedropLagging
        expr: max by (peer) (livedrop_raft_replication_lag_entries) > 10000
        for: 2m
        labels: {severity: ticket}
        annotations:
          summary: "Node {{ $labels.peer }} lacks {{ $value | humanize }} entries of the log"
          action: "it may be stopped, cut off or too slow; beyond raft.keep_entries it needs a snapshot"
      - alert: LivedropApplyBehind
        expr: livedrop_apply_queue_entries > 1000
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} has not applied {{ $value | humanize }} entries, and is not ready"
          action: "its CPU or disk is too slow to keep up with the others"
      - alert: LivedropElections
        expr: max(changes(livedrop_raft_term[15m])) > 4
        labels: {severity: ticket}
        annotations:
          summary: "{{ $value }} elections in a quarter of an hour"
          action: "look at the network between the nodes and at their disks; each election is a second without sales"
      - alert: LivedropPaymentsStuck
        expr: max(livedrop_payments_oldest_open_seconds) > 900
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "A payment has waited for the gateway for {{ $value | humanizeDuration }}"
          action: "look at the gateway's status page; `livedropctl payments audit` lists the open payments"
      - alert: LivedropPaymentsNotFound
        expr: max(livedrop_payments_not_found) > 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "The gateway does not know {{ $value }} open payments, which may have been charged under another key"
          action: "`livedropctl payments audit` names them; outside of a sale, start the nodes with the former key"
      - alert: LivedropMailWaits
        expr: livedrop_mail_relay_up == 0 or livedrop_mail_oldest_due_seconds > 600
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "Emails are queued on {{ $labels.instance }}: receipts, codes and offers are late"
          action: "the node's log has the relay's response; `livedropctl mail test EMAIL` tests it again"
      - alert: LivedropMailQuotaNearlyUsed
        expr: livedrop_mail_quota_used_ratio > 0.9
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $value | humanizePercentage }} of the relay's daily quota is used: announcements are delayed, and receipts soon will be"
          action: "ask the relay for a higher quota, and raise `mail.per_day`"
      - alert: LivedropNodesMissing
        # It does not fire while an autoscaler keeps adding nodes.
        expr: |
          max(livedrop_nodes_needed) - clamp_min(max(livedrop_nodes_serving), 1) > 0
          unless max(livedrop_nodes_serving) > max(livedrop_nodes_serving offset 1m)
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "The next hour needs {{ $value }} more nodes, and none are being added"
          action: "`livedropctl doctor` names the drop; add learners: docs/operators/scale.md"
      - alert: LivedropReportsOpen
        expr: max(livedrop_abuse_reports_open) > 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $value }} abuse reports wait for a decision"
          action: "decide them on /ops/reports, or with `livedropctl report`"
      - alert: LivedropBeaconOverdue
        expr: max(livedrop_draw_beacon_overdue_seconds) > 300
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: "A draw has waited for its beacon for {{ $value | humanizeDuration }}"
          action: "submit it with `livedropctl draw beacon`; without it the draw fails after a day"
      - alert: LivedropPicturesMissing
        expr: livedrop_pictures_missing > 0
        for: 30m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} lacks {{ $value | humanize }} pictures that products or profiles may show"
          action: "look at its disk and its log; pictures that no node has can be restored from a backup"
      - alert: LivedropAddressKeysMissing
        expr: livedrop_address_keys_missing > 0
        for: 30m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} cannot read some shipping addresses, since no node that responds has their key"
          action: "start the nodes that are down; `livedropctl doctor` says how to restore a key from a backup"
      - alert: LivedropSearchBehind
        expr: histogram_quantile(0.95, sum by (le, instance) (rate(livedrop_search_lag_seconds_bucket[5m]))) > 10
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "Search on {{ $labels.instance }} finds changes {{ $value | humanizeDuration }} late"
          action: "the node is overloaded, or is rebuilding its index"
      - alert: LivedropFilesRunOut
        expr: process_open_fds / process_max_fds > 0.8 and on (instance) livedrop_raft_term
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} has {{ $value | humanizePercentage }} of its open file limit in use"
          action: "raise LimitNOFILE; each stream and connection uses a file descriptor"
      - alert: LivedropTracesLost
        expr: rate(livedrop_trace_spans_dropped_total[5m]) > 0
        for: 10m
        labels: {severity: info}
        annotations:
          summary: "{{ $labels.instance }} loses spans: the collector is too slow or does not respond"
          action: "raise telemetry.trace_one_in, or fix the collector; the shop is not affected"
      - alert: LivedropDiskFull
        expr: livedrop_disk_full == 1 or livedrop_disk_free_bytes < livedrop_disk_reserve_bytes
        for: 30s
        labels: {severity: page}
        annotations:
          summary: "The disk of {{ $labels.instance }} is full"
          action: "free up space; the node rejoins automatically"
      - alert: LivedropCertificateEnds
        expr: livedrop_tls_certificate_expiry_seconds - time() < 14 * 86400
        for: 1h
        labels: {severity: ticket}
        annotations:
          summary: "The {{ $labels.certificate }} certificate of {{ $labels.instance }} ({{ $labels.port }}) expires in {{ $value | humanizeDuration }}"
          action: "for the port https, `livedropctl doctor` shows the renewal; otherwise `livedropctl cert` creates a new one, which needs no restart"
      - alert: LivedropRenewalFails
        expr: max(livedrop_https_renewal_failures) > 0
        for: 30m
        labels: {severity: ticket}
        annotations:
          summary: "The cluster gets no new certificate for its public ports"
          action: "`livedropctl doctor` says why; after the fix, `livedropctl cert renew` tries again"
      - alert: LivedropBackupFailed
        expr: max(livedrop_backup_failed) == 1
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "The last scheduled backup failed"
          action: "`livedropctl doctor` names the step; see `journalctl -t livedrop-backup` or the log of the Kubernetes job"
      - alert: LivedropBackupOverdue
        # The minimum, because a node that is cut off does not learn of new backups.
        expr: min(livedrop_backup_age_seconds) > 26 * 3600
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "The last good backup is {{ $value | humanizeDuration }} old"
          action: "check that livedrop-backup.timer or the CronJob still runs, and read its log"
      - alert: LivedropBackupMissing
        expr: min(livedrop_backup_missing) == 1
        for: 1h
        labels: {severity: ticket}
        annotations:
          summary: "This cluster has no recorded backup"
          action: "schedule backups: docs/operators/backups.md"
