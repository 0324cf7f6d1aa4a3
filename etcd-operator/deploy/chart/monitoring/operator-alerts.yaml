# Alerts for an operator that is built on operator-lib, as a rule file of Prometheus.
# For another operator, replace every "etcd-operator" by its job.
groups:
  - name: etcd-operator
    rules:
      - alert: OperatorDown
        expr: |
          absent(up{job="etcd-operator"} == 1)
        for: 5m
        labels: {severity: critical, job: etcd-operator}
        annotations:
          summary: "Prometheus reaches no replica of the operator etcd-operator"
          runbook_url: docs/operations/alerts.md#operatordown

      - alert: OperatorHasNoLeader
        expr: |
          max by (job, name) (leader_election_master_status{job="etcd-operator"}) == 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "No replica of {{ $labels.job }} holds the Lease {{ $labels.name }}"
          runbook_url: docs/operations/alerts.md#operatorhasnoleader

      - alert: OperatorRestartsOften
        expr: |
          max by (job, pod) (changes(process_start_time_seconds{job="etcd-operator"}[1h])) > 2
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "The replica {{ $labels.pod }} of {{ $labels.job }} has restarted {{ $value }} times in an hour"
          runbook_url: docs/operations/alerts.md#operatorrestartsoften

      - alert: OperatorResourcesFailing
        expr: |
          sum by (job, controller, reason) (operatorlib_resources_failing{job="etcd-operator"}) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The controller {{ $labels.controller }} of {{ $labels.job }} cannot reconcile some resources: {{ $labels.reason }}"
          runbook_url: docs/operations/alerts.md#operatorresourcesfailing

      - alert: OperatorPollsFailing
        expr: |
          sum by (job, controller, type) (operatorlib_polls_failing{job="etcd-operator"}) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The controller {{ $labels.controller }} of {{ $labels.job }} cannot poll {{ $labels.type }}"
          runbook_url: docs/operations/alerts.md#operatorpollsfailing

      - alert: OperatorObjectsUnreadable
        expr: |
          max by (job, controller) (operatorlib_objects_unreadable{job="etcd-operator"}) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The controller {{ $labels.controller }} of {{ $labels.job }} cannot decode some objects"
          runbook_url: docs/operations/alerts.md#operatorobjectsunreadable

      - alert: OperatorWorkersHanging
        expr: |
          sum by (job, controller) (operatorlib_workers_hanging{job="etcd-operator"}) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The controller {{ $labels.controller }} of {{ $labels.job }} has workers that hang"
          runbook_url: docs/operations/alerts.md#operatorworkershanging

      # Changes wait, and no worker is free.
      - alert: OperatorQueueBacklog
        expr: |
          sum by (job, controller) (workqueue_depth{job="etcd-operator", priority="0"}) > 0
          and on (job, controller)
            controller_runtime_active_workers{job="etcd-operator"} >= controller_runtime_max_concurrent_reconciles{job="etcd-operator"}
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The controller {{ $labels.controller }} of {{ $labels.job }} does not keep up with changes"
          runbook_url: docs/operations/alerts.md#operatorqueuebacklog

      # 404 and 409 are usual answers.
      - alert: OperatorRequestsFailing
        expr: |
          sum by (job) (rate(rest_client_requests_total{job="etcd-operator", code=~"401|403|429|5..|<error>"}[5m]))
          / sum by (job) (rate(rest_client_requests_total{job="etcd-operator"}[5m])) > 0.1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value | humanizePercentage }} of the requests of {{ $labels.job }} to the API server fail"
          runbook_url: docs/operations/alerts.md#operatorrequestsfailing
