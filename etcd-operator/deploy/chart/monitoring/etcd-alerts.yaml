# Alerts for etcd clusters and their backups, as a rule file of Prometheus.
# The rules drop the labels of the operator's pod, so that an alert stays the same when another replica leads.
# etcd_cluster_size_desired is 0 while a cluster hibernates.
groups:
  - name: etcd-clusters
    rules:
      # Three sources: the operator; the members, also while the operator is down; and a paused cluster, whose phase is always Paused.
      - alert: EtcdQuorumLost
        expr: |
          (
            max by (namespace, name) (etcd_cluster_phase{phase="QuorumLost"})
            or (
              max by (namespace, name) (etcd_server_has_leader{job="etcd-members"}) == 0
              unless on (namespace, name) max_over_time(etcd_cluster_phase{phase=~"Bootstrapping|Hibernated"}[10m])
            )
            or (
              max by (namespace, name) (etcd_cluster_leader_known) == 0
              and on (namespace, name) etcd_cluster_paused == 1
              and on (namespace, name) etcd_cluster_members > 0
              unless on (namespace, name) etcd_server_has_leader{job="etcd-members"} == 1
            )
          )
          unless on (namespace, name) etcd_cluster_size_desired == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "The etcd cluster {{ $labels.namespace }}/{{ $labels.name }} has no quorum"
          runbook_url: docs/etcd-operator/alerts.md#etcdquorumlost

      - alert: EtcdClusterFailed
        expr: |
          max by (namespace, name) (etcd_cluster_phase{phase="Failed"})
          unless on (namespace, name) etcd_cluster_size_desired == 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "The etcd cluster {{ $labels.namespace }}/{{ $labels.name }} has failed, and the operator cannot repair it"
          runbook_url: docs/etcd-operator/alerts.md#etcdclusterfailed

      - alert: EtcdClusterNotObserved
        expr: |
          max by (namespace, name) (etcd_cluster_phase{phase="Unknown"})
          unless on (namespace, name) etcd_cluster_size_desired == 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The operator gets no answer from the etcd cluster {{ $labels.namespace }}/{{ $labels.name }}"
          runbook_url: docs/etcd-operator/alerts.md#etcdclusternotobserved

      # It does not compare with the desired size, which a cluster that grows has not reached yet.
      - alert: EtcdMemberDown
        expr: |
          sum by (namespace, name) (
            max by (namespace, name, health) (etcd_cluster_members{role="Voter", health=~"Silent|Lost"})
          ) > 0
          unless on (namespace, name) etcd_cluster_size_desired == 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Voting members of the etcd cluster {{ $labels.namespace }}/{{ $labels.name }} do not serve: {{ $value }}"
          runbook_url: docs/etcd-operator/alerts.md#etcdmemberdown

      # The causes that have an alert of their own are left out.
      - alert: EtcdClusterDegraded
        expr: |
          max by (namespace, name) (etcd_cluster_phase{phase="Degraded"})
          unless on (namespace, name) etcd_cluster_members{role="Voter", health=~"Silent|Lost"} > 0
          unless on (namespace, name) etcd_cluster_alarms == 1
          unless on (namespace, name) etcd_cluster_members_corrupt > 0
          unless on (namespace, name) etcd_cluster_size_desired == 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The etcd cluster {{ $labels.namespace }}/{{ $labels.name }} is degraded"
          runbook_url: docs/etcd-operator/alerts.md#etcdclusterdegraded

      - alert: EtcdChangeStuck
        expr: |
          max by (namespace, name) (etcd_cluster_phase{phase=~"Bootstrapping|Changing"})
          unless on (namespace, name) etcd_cluster_size_desired == 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "The etcd cluster {{ $labels.namespace }}/{{ $labels.name }} has been starting or changing for an hour"
          runbook_url: docs/etcd-operator/alerts.md#etcdchangestuck

      - alert: EtcdClusterPaused
        expr: |
          max by (namespace, name) (etcd_cluster_phase{phase="Paused"})
          unless on (namespace, name) etcd_cluster_size_desired == 0
        for: 1d
        labels: {severity: info}
        annotations:
          summary: "The operator has not managed the etcd cluster {{ $labels.namespace }}/{{ $labels.name }} for a day"
          runbook_url: docs/etcd-operator/alerts.md#etcdclusterpaused

      - alert: EtcdDatabaseNearQuota
        expr: |
          max by (namespace, name) (etcd_cluster_database_size_bytes / etcd_cluster_quota_bytes) > 0.8
          unless on (namespace, name) etcd_cluster_alarms{alarm="NOSPACE"} == 1
          unless on (namespace, name) etcd_cluster_size_desired == 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The database of {{ $labels.namespace }}/{{ $labels.name }} takes {{ $value | humanizePercentage }} of its quota"
          runbook_url: docs/etcd-operator/alerts.md#etcddatabasenearquota

      - alert: EtcdNoSpace
        expr: |
          max by (namespace, name) (etcd_cluster_alarms{alarm="NOSPACE"}) == 1
          unless on (namespace, name) etcd_cluster_size_desired == 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "The etcd cluster {{ $labels.namespace }}/{{ $labels.name }} has reached its quota, and refuses writes"
          runbook_url: docs/etcd-operator/alerts.md#etcdnospace

      - alert: EtcdDataCorrupt
        expr: |
          (
            max by (namespace, name) (etcd_cluster_members_corrupt) > 0
            or max by (namespace, name) (etcd_cluster_alarms{alarm="CORRUPT"}) == 1
          )
          unless on (namespace, name) etcd_cluster_size_desired == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The members of the etcd cluster {{ $labels.namespace }}/{{ $labels.name }} have different data"
          runbook_url: docs/etcd-operator/alerts.md#etcddatacorrupt

      # It also fires with a desired size of 0, because the hibernation waits for new claims.
      - alert: EtcdClaimTerminating
        expr: |
          max by (namespace, name) (etcd_cluster_claims_terminating) == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Volume claims of the etcd cluster {{ $labels.namespace }}/{{ $labels.name }} were deleted, and go with their pods"
          runbook_url: docs/etcd-operator/alerts.md#etcdclaimterminating

      - alert: EtcdCertificateExpiring
        expr: |
          max by (namespace, name) (etcd_cluster_certificate_expiry_timestamp_seconds) - time() < 14 * 86400
          unless on (namespace, name) etcd_cluster_size_desired == 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "A certificate of the etcd cluster {{ $labels.namespace }}/{{ $labels.name }} expires within two weeks, or has expired"
          runbook_url: docs/etcd-operator/alerts.md#etcdcertificateexpiring

  - name: etcd-members
    rules:
      # A rollout moves the leader on purpose. increase() extrapolates, so three changes give a little more than 3.
      - alert: EtcdLeaderChangesOften
        expr: |
          max by (namespace, name) (increase(etcd_server_leader_changes_seen_total{job="etcd-members"}[15m])) > 3.5
          unless on (namespace, name) max_over_time(etcd_cluster_phase{phase=~"Bootstrapping|Changing"}[15m])
          unless on (namespace, name) etcd_cluster_size_desired == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The etcd cluster {{ $labels.namespace }}/{{ $labels.name }} has changed its leader more than three times in 15 minutes"
          runbook_url: docs/etcd-operator/alerts.md#etcdleaderchangesoften

      - alert: EtcdDiskSlow
        expr: |
          histogram_quantile(0.99,
            sum by (namespace, name, pod, le) (rate(etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd-members"}[5m]))
          ) > 0.25
          unless on (namespace, name) etcd_cluster_size_desired == 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The etcd member {{ $labels.namespace }}/{{ $labels.pod }} waits {{ $value | humanizeDuration }} for its disk"
          runbook_url: docs/etcd-operator/alerts.md#etcddiskslow

      - alert: EtcdMetricsMissing
        expr: |
          max by (namespace, name, pod) (up{job="etcd-members"}) == 0
          and on (namespace, name) etcd_cluster_phase{phase="Running"}
          unless on (namespace, name) etcd_cluster_size_desired == 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Prometheus cannot scrape the etcd member {{ $labels.namespace }}/{{ $labels.pod }}"
          runbook_url: docs/etcd-operator/alerts.md#etcdmetricsmissing

  # The backups of a hibernated cluster have the phase Suspended, and are never overdue.
  - name: etcd-backups
    rules:
      # The ranges bridge a change of the operator's leader, which would restart the day.
      - alert: EtcdBackupMissing
        expr: |
          max by (namespace, name) (max_over_time(etcd_cluster_size_desired[15m])) > 0
          unless on (namespace, name) label_replace(
            max by (namespace, etcd_cluster) (max_over_time(etcd_backup_schedule_active[15m])) == 1,
            "name", "$1", "etcd_cluster", "(.*)"
          )
          unless on (namespace, name) etcd_cluster_size_desired == 0
        for: 1d
        labels: {severity: warning}
        annotations:
          summary: "The etcd cluster {{ $labels.namespace }}/{{ $labels.name }} has had no scheduled backup for a day"
          runbook_url: docs/etcd-operator/alerts.md#etcdbackupmissing

      - alert: EtcdBackupFailing
        expr: |
          max by (namespace, name) (etcd_backup_phase{phase="Failing"})
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The EtcdBackup {{ $labels.namespace }}/{{ $labels.name }} fails"
          runbook_url: docs/etcd-operator/alerts.md#etcdbackupfailing

      - alert: EtcdContinuousBackupBehind
        expr: |
          max by (namespace, name) (etcd_backup_continuous_current) == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The EtcdBackup {{ $labels.namespace }}/{{ $labels.name }} lacks the latest changes of its cluster"
          runbook_url: docs/etcd-operator/alerts.md#etcdcontinuousbackupbehind

      - alert: EtcdBackupKeyMissing
        expr: |
          max by (namespace, name) (etcd_backup_keys_missing) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The EtcdBackup {{ $labels.namespace }}/{{ $labels.name }} keeps files that its keys cannot decrypt"
          runbook_url: docs/etcd-operator/alerts.md#etcdbackupkeymissing

      # A snapshot has an hour to finish, and a schedule that was suspended has a day to catch up.
      - alert: EtcdBackupTooOld
        expr: |
          time() - max by (namespace, name) (etcd_backup_overdue_timestamp_seconds) > 3600
          unless on (namespace, name) max_over_time(etcd_backup_phase{phase="Suspended"}[1d])
        for: 15m
        labels: {severity: critical}
        annotations:
          summary: "The EtcdBackup {{ $labels.namespace }}/{{ $labels.name }} has stored no verified snapshot at two times of its schedule"
          runbook_url: docs/etcd-operator/alerts.md#etcdbackuptooold
