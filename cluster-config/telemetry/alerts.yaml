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
          summary: No node knows a leader with a majority, so no order can be decided
          action: "`livedropctl status` names the nodes that do not answer; bring a majority of the voters back"
      - alert: LivedropWritesBlocked
        expr: max(livedrop_raft_writes_blocked) == 1
        for: 10s
        labels: {severity: page}
        annotations:
          summary: "The leader has a quorum, but its writes do not complete, so nothing can be sold"
          action: "`livedropctl status` names the voters that take no entries; see their logs and disks, then restart or replace them"
      - alert: LivedropNodeDown
        expr: up{job="livedrop"} == 0
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} does not answer; the cluster may survive no other failure"
          action: "`livedropctl status` says how many failures are left; start the node, or replace it"
      - alert: LivedropNodeUnhealthy
        expr: max by (peer) (livedrop_member_healthy) == 0
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: "Node {{ $labels.peer }} does not keep up with the leader; if it votes, the cluster survives one failure less"
          action: "`livedropctl status` says why, and how many failures the cluster survives; restart or replace the node"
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
          sum(rate(livedrop_http_requests_total{status="5xx"}[1m]))
          / sum(rate(livedrop_http_requests_total[1m])) > 0.01
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $value | humanizePercentage }} of the requests fail"
          action: "take the request_id of one and ask `livedropctl trace`"
      - alert: LivedropPurchasesSlow
        expr: >-
          histogram_quantile(0.95, sum by (le) (rate(
          livedrop_http_request_duration_seconds_bucket{route="/v1/orders",method="POST"}[1m]))) > 0.5
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "A purchase takes {{ $value | humanizeDuration }} (p95); half a second is promised"
          action: "look where the time goes: the queue (propose wait), the disk (log sync), a lagging majority"
      - alert: LivedropOverloaded
        expr: sum(rate(livedrop_propose_refused_total[1m])) > 0
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $value | humanize }} commands a second are refused, since too many wait"
          action: "the leader's disk or processor is at its limit; let fewer drops open at the same time"
      - alert: LivedropDiskSlow
        expr: histogram_quantile(0.99, sum by (le, instance) (rate(livedrop_log_sync_duration_seconds_bucket[5m]))) > 0.1
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "Syncing the log takes {{ $value | humanizeDuration }} (p99) on {{ $labels.instance }}"
          action: "look at the disk; when the node leads, move leadership away from it"
      - alert: LivedropLagging
        expr: max by (peer) (livedrop_raft_replication_lag_entries) > 10000
        for: 2m
        labels: {severity: ticket}
        annotations:
          summary: "Node {{ $labels.peer }} lacks {{ $value | humanize }} entries of the log"
          action: "it may be stopped, cut off or too slow; past what the log keeps it needs a snapshot"
      - alert: LivedropApplyBehind
        expr: livedrop_apply_queue_entries > 1000
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} has not applied {{ $value | humanize }} entries, and is not ready"
          action: "its processor or disk is too slow for what the others do"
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
          action: "look at the gateway's own status; `livedropctl payments audit` tells what is open"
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
          summary: "Mails wait on {{ $labels.instance }}: receipts, codes and offers are late"
          action: "the node's log has the relay's answer; `livedropctl mail test ADDRESS` asks it again"
      - alert: LivedropMailQuotaNearlyUsed
        expr: livedrop_mail_quota_used_ratio > 0.9
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $value | humanizePercentage }} of the relay's daily quota is used: news wait, and receipts soon will"
          action: "ask the relay for a higher quota, and raise `mail.per_day`"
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
          action: "hand it in by `livedropctl draw beacon`; without it the draw fails after a day"
      - alert: LivedropPicturesMissing
        expr: livedrop_pictures_missing > 0
        for: 30m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} lacks {{ $value | humanize }} pictures that products or profiles may show"
          action: "look at its disk and its log; what no other node has either can be restored from a backup"
      - alert: LivedropSearchBehind
        expr: histogram_quantile(0.95, sum by (le, instance) (rate(livedrop_search_lag_seconds_bucket[5m]))) > 10
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "Search on {{ $labels.instance }} finds changes {{ $value | humanizeDuration }} late"
          action: "the node is overloaded, or builds its index anew"
      - alert: LivedropFilesRunOut
        expr: process_open_fds / process_max_fds > 0.8 and on (instance) livedrop_raft_term
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} has {{ $value | humanizePercentage }} of its files open"
          action: "raise LimitNOFILE; streams and connections are a file each"
      - alert: LivedropTracesLost
        expr: rate(livedrop_trace_spans_dropped_total[5m]) > 0
        for: 10m
        labels: {severity: info}
        annotations:
          summary: "{{ $labels.instance }} loses spans: the collector is too slow or does not answer"
          action: "raise telemetry.trace_one_in, or mend the collector; the shop is not affected"
      - alert: LivedropDiskFull
        expr: livedrop_disk_full == 1 or livedrop_disk_free_bytes < livedrop_disk_reserve_bytes
        for: 30s
        labels: {severity: page}
        annotations:
          summary: "The disk of {{ $labels.instance }} is full"
          action: "make room; the node takes part again by itself"
      - alert: LivedropCertificateEnds
        expr: livedrop_tls_certificate_expiry_seconds - time() < 14 * 86400
        for: 1h
        labels: {severity: ticket}
        annotations:
          summary: "The {{ $labels.certificate }} certificate of {{ $labels.instance }} ({{ $labels.port }}) ends in {{ $value | humanizeDuration }}"
          action: "`livedropctl cert` makes a new one; the node takes it without a restart"
