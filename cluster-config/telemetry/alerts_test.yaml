# `promtool test rules alerts_test.yaml`
rule_files: [alerts.yaml]
evaluation_interval: 10s
tests:
  - name: a cluster of which one node is left pages, though that one still names its leader
    interval: 10s
    input_series:
      - series: 'livedrop_raft_has_quorum{instance="a"}'
        values: 1x6 0x12
      - series: 'livedrop_raft_has_quorum{instance="b"}'
        values: 1x6 stale
      - series: 'livedrop_raft_has_leader{instance="a"}'
        values: 1x18
      - series: 'livedrop_raft_term{instance="a"}'
        values: 4x18
    alert_rule_test:
      - {eval_time: 50s, alertname: LivedropNothingCanBeSold, exp_alerts: []}
      - eval_time: 2m
        alertname: LivedropNothingCanBeSold
        exp_alerts:
          - exp_labels: {severity: page}
            exp_annotations:
              summary: No leader has a quorum, so nothing can be sold
              action: "`livedropctl status` names the nodes that do not respond; bring a majority of the voters back"
  - name: a cluster that says nothing any more pages
    interval: 10s
    input_series:
      - series: 'livedrop_raft_has_quorum{instance="a"}'
        values: 1x6 stale
      - series: 'livedrop_raft_term{instance="a"}'
        values: 4x6 stale
    alert_rule_test:
      - eval_time: 2m
        alertname: LivedropNothingCanBeSold
        exp_alerts:
          - exp_labels: {severity: page}
            exp_annotations:
              summary: No leader has a quorum, so nothing can be sold
              action: "`livedropctl status` names the nodes that do not respond; bring a majority of the voters back"
  - name: one failure in fifty requests pages
    interval: 10s
    input_series:
      - series: 'livedrop_component_requests_total{instance="a",component="orders"}'
        values: 0+500x30
      - series: 'livedrop_component_failed_requests_total{instance="a",component="orders"}'
        values: 0+10x30
    alert_rule_test:
      - eval_time: 4m
        alertname: LivedropErrors
        exp_alerts:
          - exp_labels: {severity: page}
            exp_annotations:
              summary: "2% of the requests fail"
              action: "/ops/errors and `livedropctl errors` list the causes"
  - name: errors of background work name their service, and one burst does not count
    interval: 1m
    input_series:
      - series: 'livedrop_component_errors_total{instance="a",component="notifications"}'
        values: 0+12x30
      - series: 'livedrop_component_errors_total{instance="a",component="orders"}'
        values: 0x11 1000x19
    alert_rule_test:
      - eval_time: 15m
        alertname: LivedropServiceErrors
        exp_alerts:
          - exp_labels: {severity: ticket, component: notifications}
            exp_annotations:
              summary: "The service notifications keeps having errors"
              action: "/ops/errors and `livedropctl errors` list the causes"
  - name: a payment that waits for twenty minutes pages
    interval: 1m
    input_series:
      - series: 'livedrop_payments_oldest_open_seconds{instance="a"}'
        values: 0+60x25
    alert_rule_test:
      - {eval_time: 10m, alertname: LivedropPaymentsStuck, exp_alerts: []}
      - eval_time: 20m
        alertname: LivedropPaymentsStuck
        exp_alerts:
          - exp_labels: {severity: page}
            exp_annotations:
              summary: "A payment has waited for the gateway for 20m 0s"
              action: "look at the gateway's status page; `livedropctl payments audit` lists the open payments"
  - name: a voter that takes no entries is named across a change of leader, and a second failure pages
    interval: 10s
    input_series:
      - series: 'livedrop_member_healthy{instance="a",peer="2"}'
        values: 1 0 0 1x3 stale
      - series: 'livedrop_member_healthy{instance="a",peer="3"}'
        values: 1 1 1 0x3 stale
      - series: 'livedrop_member_healthy{instance="b",peer="3"}'
        values: _x7 0x20
      - series: 'livedrop_raft_writes_blocked{instance="b"}'
        values: _x7 0x8 1x10
    alert_rule_test:
      - {eval_time: 70s, alertname: LivedropNodeUnhealthy, exp_alerts: []}
      - eval_time: 100s
        alertname: LivedropNodeUnhealthy
        exp_alerts:
          - exp_labels: {severity: ticket, peer: "3"}
            exp_annotations:
              summary: "Node 3 cannot call the leader or keep up with it; if it votes, the cluster survives one failure fewer"
              action: "`livedropctl status` says why, and how many failures the cluster survives; repair the link that it names, or restart or replace the node"
      - {eval_time: 2m, alertname: LivedropWritesBlocked, exp_alerts: []}
      - eval_time: 3m
        alertname: LivedropWritesBlocked
        exp_alerts:
          - exp_labels: {severity: page}
            exp_annotations:
              summary: "The leader has a quorum, but its writes do not complete, so nothing can be sold"
              action: "`livedropctl status` names the voters that store no entries; check their logs and disks, then restart or replace them"
  - name: a node that keeps other settings is named, and one that differs during a rolling restart is not
    interval: 1m
    input_series:
      - series: 'livedrop_member_differing_options{instance="a",peer="1"}'
        values: 0 2x4 0x15
      - series: 'livedrop_member_differing_options{instance="a",peer="4"}'
        values: 3x20
      - series: 'livedrop_member_differing_options{instance="b",peer="4"}'
        values: 3x20
    alert_rule_test:
      - {eval_time: 5m, alertname: LivedropSettingsDiffer, exp_alerts: []}
      - eval_time: 12m
        alertname: LivedropSettingsDiffer
        exp_alerts:
          - exp_labels: {severity: ticket, peer: "4"}
            exp_annotations:
              summary: "Node 4 differs from the others in options that must be the same on every node"
              action: "`livedropctl status` names the options; correct the configuration and restart the node"
  - name: a failed backup alerts until the next good one
    interval: 1m
    input_series:
      - series: 'livedrop_backup_failed{instance="a"}'
        values: 0x4 1x14 0x9
    alert_rule_test:
      - {eval_time: 4m, alertname: LivedropBackupFailed, exp_alerts: []}
      - eval_time: 15m
        alertname: LivedropBackupFailed
        exp_alerts:
          - exp_labels: {severity: ticket}
            exp_annotations:
              summary: "The last scheduled backup failed"
              action: "`livedropctl doctor` names the step; see `journalctl -t livedrop-backup` or the log of the Kubernetes job"
      - {eval_time: 25m, alertname: LivedropBackupFailed, exp_alerts: []}
  - name: a backup that stopped running pages after 26 hours
    interval: 1m
    input_series:
      - series: 'livedrop_backup_age_seconds{instance="a"}'
        values: 93000+60x20
    alert_rule_test:
      - {eval_time: 10m, alertname: LivedropBackupOverdue, exp_alerts: []}
      - eval_time: 20m
        alertname: LivedropBackupOverdue
        exp_alerts:
          - exp_labels: {severity: page}
            exp_annotations:
              summary: "The last good backup is 1d 2h 10m 0s old"
              action: "check that livedrop-backup.timer or the CronJob still runs, and read its log"
  - name: a node that is cut off does not make backups overdue
    interval: 1m
    input_series:
      - series: 'livedrop_backup_age_seconds{instance="a"}'
        values: 600+60x20
      - series: 'livedrop_backup_age_seconds{instance="b"}'
        values: 100000+60x20
    alert_rule_test:
      - {eval_time: 20m, alertname: LivedropBackupOverdue, exp_alerts: []}
  - name: a cluster without any backup alerts after an hour
    interval: 1m
    input_series:
      - series: 'livedrop_backup_missing{instance="a"}'
        values: 1x70 0x9
    alert_rule_test:
      - {eval_time: 50m, alertname: LivedropBackupMissing, exp_alerts: []}
      - eval_time: 65m
        alertname: LivedropBackupMissing
        exp_alerts:
          - exp_labels: {severity: ticket}
            exp_annotations:
              summary: "This cluster has no recorded backup"
              action: "schedule backups: docs/operators/backups.md"
      - {eval_time: 65m, alertname: LivedropBackupOverdue, exp_alerts: []}
      - {eval_time: 75m, alertname: LivedropBackupMissing, exp_alerts: []}
  - name: a renewal alerts when its first retries have failed too
    interval: 1m
    input_series:
      - series: 'livedrop_https_renewal_failures{instance="a"}'
        values: 1 2x3 3x15 4x19 0x9
    alert_rule_test:
      - {eval_time: 25m, alertname: LivedropRenewalFails, exp_alerts: []}
      - eval_time: 35m
        alertname: LivedropRenewalFails
        exp_alerts:
          - exp_labels: {severity: ticket}
            exp_annotations:
              summary: "The cluster gets no new certificate for its public ports"
              action: "`livedropctl doctor` says why; after the fix, `livedropctl cert renew` tries again"
      - {eval_time: 45m, alertname: LivedropRenewalFails, exp_alerts: []}
  - name: missing nodes alert once none are added any more
    interval: 1m
    input_series:
      - series: 'livedrop_nodes_needed{instance="a"}'
        values: 7x20
      - series: 'livedrop_nodes_serving{instance="a"}'
        values: 3x3 4x3 5x9 7x2
    alert_rule_test:
      - {eval_time: 12m, alertname: LivedropNodesMissing, exp_alerts: []}
      - eval_time: 16m
        alertname: LivedropNodesMissing
        exp_alerts:
          - exp_labels: {severity: page}
            exp_annotations:
              summary: "The next hour needs 2 more nodes, and none are being added"
              action: "`livedropctl doctor` names the drop; add learners: docs/operators/scale.md"
      - {eval_time: 19m, alertname: LivedropNodesMissing, exp_alerts: []}
