# Alert rules on Umpire's metrics about itself and the fleet; see docs/how-to/monitoring.md#prometheus-and-grafana. Umpire's own alerts (docs/reference/alert-rules.md) know
# causes and tickets; these are an independent check, which also fires when Umpire itself is down.
#
# A fault that a maintenance window has announced fires no rule. A fault that is older than the window does, and so does a lost quorum,
# unless the window says that the whole cluster stops.
#
# Every process reports the same fleet metrics, so the rules take their `max` first. A stale view never counts as healthy: such a
# cluster has the state "unknown".
groups:
  - name: umpire-votes
    rules:
      - record: umpire:vote_state
        expr: max without (instance, job, presence) (umpire_vote_state)

      - alert: UmpireQuorumLost
        expr: umpire:vote_state{state="lost"} == 1 unless on (cluster_id) umpire_fault_announced
        for: 15s
        labels: { severity: critical }
        annotations:
          summary: '{{ $labels.cluster }} of {{ $labels.customer }} has lost its quorum'
          description: 'No partition of the cluster is quorate. GET /v1/clusters/{{ $labels.cluster_id }}/vote has the reasons.'

      - alert: UmpireVoteAbsent
        expr: |
          max without (instance, job, state) (umpire_vote_state{state!="lost", presence="absent"}) == 1
          unless on (cluster_id) umpire_fault_announced
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.cluster }} of {{ $labels.customer }} runs without the arbiter's vote"
          description: 'The cluster is quorate without the vote of {{ $labels.arbiter }}. GET /v1/clusters/{{ $labels.cluster_id }}/vote has the reasons.'

      - alert: UmpireClusterAtRisk
        expr: umpire:vote_state{state="at-risk"} == 1 unless on (cluster_id) umpire_fault_announced
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.cluster }} of {{ $labels.customer }} is at risk'
          description: 'The cluster has been degraded for 5 minutes. GET /v1/clusters/{{ $labels.cluster_id }}/vote has the reasons.'

      - alert: UmpireClusterUnknown
        expr: umpire:vote_state{state="unknown"} == 1 unless on (cluster_id) umpire_fault_announced
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: 'The state of {{ $labels.cluster }} of {{ $labels.customer }} is unknown'
          description: 'A view of its vote has been missing for 5 minutes. GET /v1/clusters/{{ $labels.cluster_id }}/vote says which view is missing.'

      - alert: UmpireNoNodeMayFail
        expr: |
          max without (instance, job) (umpire_vote_losses_survived{with="arbiter"}) == 0
          and on (cluster_id) umpire:vote_state{state!="lost"} == 1
          unless on (cluster_id) umpire_fault_announced
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: '{{ $labels.cluster }} of {{ $labels.customer }} would not survive the loss of one node'
          description: 'The cluster is quorate, but the next node failure will stop it. Repair it before any maintenance, on the arbiter {{ $labels.arbiter }} too.'

  - name: umpire-arbiters
    rules:
      - alert: UmpireArbiterUnreachable
        expr: |
          max without (instance, job) (umpire_arbiter_state{state="unreachable"}) == 1
          unless on (arbiter, qnetd) umpire_fault_announced
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: 'The arbiter {{ $labels.arbiter }} cannot be reached'
          description: 'Umpire cannot reach its qnetd. GET /v1/fleet/summary has the reason; votes of its clusters are judged by their nodes alone.'

      - alert: UmpireArbiterDegraded
        expr: |
          max without (instance, job) (umpire_arbiter_state{state="degraded"}) == 1
          unless on (arbiter, qnetd) umpire_fault_announced
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: 'Something is wrong with the clients of the arbiter {{ $labels.arbiter }}'
          description: 'For example an unknown client, a client without TLS or a duplicate client. GET /v1/fleet/summary has the findings.'

      - alert: UmpireArbiterViewOld
        expr: |
          min without (instance, job) (umpire_view_age_seconds{source="arbiter"}) > 120
          unless on (arbiter, qnetd) umpire_fault_announced
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: 'No recent reading of the arbiter {{ $labels.arbiter }}'
          description: 'The last reading was {{ $value | humanizeDuration }} ago. Is a worker running?'

  - name: umpire-certificates
    rules:
      - alert: UmpireCertificateEnds
        expr: |
          min without (instance, job) (umpire_certificate_days_left) > 0
          and on (cluster_id, arbiter, qnetd, purpose) umpire_certificate_overdue_timestamp_seconds <= time()
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: 'A certificate ({{ $labels.purpose }}) of {{ or $labels.cluster $labels.arbiter }} expires in {{ $value | printf "%.1f" }} days'
          description: 'Its renewal is overdue. Certificates are only checked on connecting, so its expiry may go unnoticed until the next reconnect.'

      - alert: UmpireCertificateEnded
        expr: min without (instance, job) (umpire_certificate_days_left) <= 0
        labels: { severity: critical }
        annotations:
          summary: 'A certificate ({{ $labels.purpose }}) of {{ or $labels.cluster $labels.arbiter }} has expired'
          description: 'Connected clients stay connected, but cannot reconnect. Renew it before anything is restarted.'

      # Umpire tries again by itself, and refuses to renew while a node is away.
      - alert: UmpireRenewalFails
        expr: |
          max without (instance, job) (umpire_renewal_failures) >= 3
          unless on (cluster_id, arbiter, qnetd) umpire_maintenance
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: 'The renewal for {{ or $labels.cluster $labels.arbiter }}{{ with $labels.customer }} of {{ . }}{{ end }} has failed {{ $value }} times'
          description: 'GET /v1/renewals?failing=true says why.'

  - name: umpire-work
    rules:
      # The rules above report a cluster or a qnetd that is not ok. This one is for the rest, such as a full disk or a guest that stays down.
      - alert: UmpireIncidentOpen
        expr: |
          max without (instance, job, severity, state) (umpire_incidents_open{state="reported"})
          unless on (cluster_id) (umpire_vote_state{state!="ok"} unless on (cluster_id) umpire_fault_announced)
          unless on (cluster_id, arbiter) (umpire_arbiter_state{state!="ok"} unless on (arbiter, qnetd) umpire_fault_announced)
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: 'Umpire reports {{ $labels.cause }}{{ with or $labels.cluster $labels.arbiter }} on {{ . }}{{ end }}{{ with $labels.customer }} for {{ . }}{{ end }}'
          description: '"umpire status" says what to do.'

      - alert: UmpireJobFrozen
        expr: max without (instance, job) (umpire_jobs{state="frozen"}) > 0
        labels: { severity: critical }
        annotations:
          summary: '{{ $value }} job(s) of the kind {{ $labels.kind }} are frozen and need an operator'
          description: 'GET /v1/jobs?state=frozen says at which step, and what to do.'

      - alert: UmpireServiceFrozen
        expr: max without (instance, job) (umpire_service_frozen) == 1
        for: 4h
        labels: { severity: warning }
        annotations:
          summary: 'A change freeze has been in force for hours'
          description: 'GET /v1/freeze says why and by whom; DELETE ends it.'

  - name: umpire-service
    rules:
      - alert: UmpireAway
        expr: up{job="umpire"} == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: 'Umpire at {{ $labels.instance }} does not answer'
          description: 'No vote depends on it, but votes are not monitored and Umpire raises no alerts.'

      - alert: UmpireFleetHidden
        expr: up{job="umpire"} == 1 unless on (instance, job) umpire_fleet_read
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: 'Umpire at {{ $labels.instance }} shows Prometheus no clusters'
          description: 'Give Prometheus a token with the scope "read". Until then, no rule about votes can fire.'

      - alert: UmpireDatabaseAway
        expr: umpire_fleet_read == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: 'Umpire at {{ $labels.instance }} cannot read its database'
          description: 'See GET /readyz and /manual/how-to/operate.'

      - alert: UmpireQueueAway
        expr: umpire_queue_up == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: 'The queue of Umpire at {{ $labels.instance }} does not answer'
          description: 'Nothing is lost, but no job starts and no reading is taken until it is back.'

      # The failures do not say which host they are from, and one that is off as announced causes many.
      - alert: UmpireSshFails
        expr: |
          sum without (code) (rate(umpire_ssh_failures_total[10m]))
          > 0.5 * sum without (outcome) (rate(umpire_ssh_login_duration_seconds_count[10m])) + 0.05
          unless on () umpire_fault_announced
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: 'Many operations of Umpire at {{ $labels.instance }} over SSH are failing'
          description: 'umpire_ssh_failures_total has the codes; /manual/reference/findings says what each means.'

      - alert: UmpireBackupOverdue
        expr: umpire_backup_overdue_seconds > 3600
        labels: { severity: warning }
        annotations:
          summary: 'Umpire at {{ $labels.instance }} cannot make its regular backup'
          description: 'Its log says why. See /manual/how-to/backups.'
