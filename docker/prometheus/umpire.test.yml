# Unit tests of the alert rules: promtool test rules docker/prometheus/umpire.test.yml
rule_files: [umpire.rules.yml]
evaluation_interval: 15s

tests:
  - name: A lost quorum fires within half a minute, and only once although two processes report it
    interval: 15s
    input_series:
      - series: 'umpire_vote_state{instance="api:8750",job="umpire",customer="North",cluster="c1",arbiter="a1",cluster_id="1",state="ok",presence="present"}'
        values: '1 _x20'
      - series: 'umpire_vote_state{instance="api:8750",job="umpire",customer="North",cluster="c1",arbiter="a1",cluster_id="1",state="lost",presence="absent"}'
        values: '_ 1x20'
      - series: 'umpire_vote_state{instance="worker:8750",job="umpire",customer="North",cluster="c1",arbiter="a1",cluster_id="1",state="lost",presence="absent"}'
        values: '_ 1x20'
    alert_rule_test:
      - eval_time: 15s
        alertname: UmpireQuorumLost
        exp_alerts: []
      - eval_time: 30s
        alertname: UmpireQuorumLost
        exp_alerts:
          - exp_labels: { severity: critical, customer: North, cluster: c1, arbiter: a1, cluster_id: '1', state: lost }
            exp_annotations:
              summary: c1 of North has lost its quorum
              description: 'No partition of the cluster is quorate. GET /v1/clusters/1/vote has the reasons.'
      - eval_time: 4m
        alertname: UmpireVoteAbsent
        exp_alerts: []

  - name: A cluster is at risk for five minutes before the alert fires, even while its vote's presence changes
    interval: 15s
    input_series:
      - series: 'umpire_vote_state{instance="i",job="umpire",cluster="c1",cluster_id="1",state="at-risk",presence="degraded"}'
        values: '1x11 _x20'
      - series: 'umpire_vote_state{instance="i",job="umpire",cluster="c1",cluster_id="1",state="at-risk",presence="absent"}'
        values: '_x11 1x20'
    alert_rule_test:
      - eval_time: 4m45s
        alertname: UmpireClusterAtRisk
        exp_alerts: []
      - eval_time: 5m
        alertname: UmpireClusterAtRisk
        exp_alerts:
          - exp_labels: { severity: warning, cluster: c1, cluster_id: '1', state: at-risk }
            exp_annotations:
              summary: 'c1 of  is at risk'
              description: 'The cluster has been degraded for 5 minutes. GET /v1/clusters/1/vote has the reasons.'
      - eval_time: 4m30s
        alertname: UmpireVoteAbsent
        exp_alerts: []
      - eval_time: 5m15s
        alertname: UmpireVoteAbsent
        exp_alerts:
          - exp_labels: { severity: warning, cluster: c1, cluster_id: '1', presence: absent }
            exp_annotations:
              summary: "c1 of  runs without the arbiter's vote"
              description: 'The cluster is quorate without the vote of . GET /v1/clusters/1/vote has the reasons.'

  - name: An unknown cluster fires, and a healthy one does not
    interval: 15s
    input_series:
      - series: 'umpire_vote_state{instance="i",job="umpire",cluster="c1",customer="N",cluster_id="1",state="unknown",presence="unknown"}'
        values: '1x40'
      - series: 'umpire_vote_state{instance="i",job="umpire",cluster="c2",customer="N",cluster_id="2",state="ok",presence="present"}'
        values: '1x40'
    alert_rule_test:
      - eval_time: 6m
        alertname: UmpireClusterUnknown
        exp_alerts:
          - exp_labels: { severity: warning, cluster: c1, customer: N, cluster_id: '1', state: unknown }
            exp_annotations:
              summary: The state of c1 of N is unknown
              description: 'A view of its vote has been missing for 5 minutes. GET /v1/clusters/1/vote says which view is missing.'
      - eval_time: 6m
        alertname: UmpireClusterAtRisk
        exp_alerts: []

  - name: A cluster with no node to spare fires, unless it is already lost
    interval: 15s
    input_series:
      - series: 'umpire_vote_losses_survived{instance="i",job="umpire",cluster="c1",customer="N",arbiter="a1",cluster_id="1",with="arbiter"}'
        values: '0x40'
      - series: 'umpire_vote_state{instance="i",job="umpire",cluster="c1",customer="N",arbiter="a1",cluster_id="1",state="at-risk",presence="degraded"}'
        values: '1x40'
      - series: 'umpire_vote_losses_survived{instance="i",job="umpire",cluster="c2",customer="N",arbiter="a1",cluster_id="2",with="arbiter"}'
        values: '0x40'
      - series: 'umpire_vote_state{instance="i",job="umpire",cluster="c2",customer="N",arbiter="a1",cluster_id="2",state="lost",presence="absent"}'
        values: '1x40'
      - series: 'umpire_vote_losses_survived{instance="i",job="umpire",cluster="c3",customer="N",arbiter="a1",cluster_id="3",with="nodes-alone"}'
        values: '0x40'
    alert_rule_test:
      - eval_time: 6m
        alertname: UmpireNoNodeMayFail
        exp_alerts:
          - exp_labels: { severity: critical, cluster: c1, customer: N, arbiter: a1, cluster_id: '1', with: arbiter }
            exp_annotations:
              summary: c1 of N would not survive the loss of one node
              description: 'The cluster is quorate, but the next node failure will stop it. Repair it before any maintenance, on the arbiter a1 too.'

  - name: An unreachable arbiter, one with unknown clients, and one without a recent reading
    interval: 15s
    input_series:
      - series: 'umpire_arbiter_state{instance="i",job="umpire",arbiter="a1",qnetd="shared",state="unreachable"}'
        values: '1x20'
      - series: 'umpire_arbiter_state{instance="i",job="umpire",arbiter="a2",qnetd="shared",state="degraded"}'
        values: '1x20'
      - series: 'umpire_view_age_seconds{instance="i",job="umpire",arbiter="a3",qnetd="shared",source="arbiter"}'
        values: '0+15x40'
      - series: 'umpire_view_age_seconds{instance="i",job="umpire",cluster="c1",source="node"}'
        values: '0+15x40'
    alert_rule_test:
      - eval_time: 2m
        alertname: UmpireArbiterUnreachable
        exp_alerts:
          - exp_labels: { severity: critical, arbiter: a1, qnetd: shared, state: unreachable }
            exp_annotations:
              summary: The arbiter a1 cannot be reached
              description: 'Umpire cannot reach its qnetd. GET /v1/fleet/summary has the reason; votes of its clusters are judged by their nodes alone.'
      - eval_time: 2m
        alertname: UmpireArbiterDegraded
        exp_alerts:
          - exp_labels: { severity: warning, arbiter: a2, qnetd: shared, state: degraded }
            exp_annotations:
              summary: Something is wrong with the clients of the arbiter a2
              description: 'For example an unknown client, a client without TLS or a duplicate client. GET /v1/fleet/summary has the findings.'
      - eval_time: 5m
        alertname: UmpireArbiterViewOld
        exp_alerts:
          - exp_labels: { severity: warning, arbiter: a3, qnetd: shared, source: arbiter }
            exp_annotations:
              summary: No recent reading of the arbiter a3
              description: The last reading was 5m 0s ago. Is a worker running?

  - name: Certificates fire when their own renewal is overdue, and when they have expired
    interval: 1m
    input_series:
      - series: 'umpire_certificate_days_left{instance="i",job="umpire",cluster="c1",cluster_id="1",purpose="client"}'
        values: '13.5x20'
      - series: 'umpire_certificate_days_left{instance="i",job="umpire",arbiter="a1",qnetd="shared",purpose="server"}'
        values: '-0.5x20'
      - series: 'umpire_certificate_days_left{instance="i",job="umpire",arbiter="a1",qnetd="shared",purpose="ca"}'
        values: '20x20'
      - series: 'umpire_certificate_overdue_timestamp_seconds{instance="i",job="umpire",cluster="c1",cluster_id="1",purpose="client"}'
        values: '60x20'
      - series: 'umpire_certificate_overdue_timestamp_seconds{instance="i",job="umpire",arbiter="a1",qnetd="shared",purpose="server"}'
        values: '0x20'
      - series: 'umpire_certificate_overdue_timestamp_seconds{instance="i",job="umpire",arbiter="a1",qnetd="shared",purpose="ca"}'
        values: '86400x20'
      # It lives two weeks, and will be renewed in time.
      - series: 'umpire_certificate_days_left{instance="i",job="umpire",cluster="c2",cluster_id="2",purpose="client"}'
        values: '6x20'
      - series: 'umpire_certificate_overdue_timestamp_seconds{instance="i",job="umpire",cluster="c2",cluster_id="2",purpose="client"}'
        values: '417600x20'
      - series: 'umpire_certificate_days_left{instance="i",job="umpire",arbiter="a1",qnetd="5410",purpose="server"}'
        values: '29x20'
      - series: 'umpire_certificate_overdue_timestamp_seconds{instance="i",job="umpire",customer="N",arbiter="a1",qnetd="5410",purpose="server"}'
        values: '60x20'
    alert_rule_test:
      - eval_time: 10m
        alertname: UmpireCertificateEnds
        exp_alerts: []
      - eval_time: 11m
        alertname: UmpireCertificateEnds
        exp_alerts:
          - exp_labels: { severity: warning, arbiter: a1, qnetd: '5410', purpose: server }
            exp_annotations:
              summary: A certificate (server) of a1 expires in 29.0 days
              description: 'Its renewal is overdue. Certificates are only checked on connecting, so its expiry may go unnoticed until the next reconnect.'
          - exp_labels: { severity: warning, cluster: c1, cluster_id: '1', purpose: client }
            exp_annotations:
              summary: A certificate (client) of c1 expires in 13.5 days
              description: 'Its renewal is overdue. Certificates are only checked on connecting, so its expiry may go unnoticed until the next reconnect.'
      - eval_time: 1m
        alertname: UmpireCertificateEnded
        exp_alerts:
          - exp_labels: { severity: critical, arbiter: a1, qnetd: shared, purpose: server }
            exp_annotations:
              summary: A certificate (server) of a1 has expired
              description: 'Connected clients stay connected, but cannot reconnect. Renew it before anything is restarted.'

  - name: Frozen jobs at once, a frozen service after hours
    interval: 1m
    input_series:
      - series: 'umpire_jobs{instance="i",job="umpire",kind="onboard",state="frozen"}'
        values: '2x300'
      - series: 'umpire_jobs{instance="i",job="umpire",kind="onboard",state="running"}'
        values: '1x300'
      - series: 'umpire_service_frozen{instance="i",job="umpire"}'
        values: '1x300'
    alert_rule_test:
      - eval_time: 1m
        alertname: UmpireJobFrozen
        exp_alerts:
          - exp_labels: { severity: critical, kind: onboard, state: frozen }
            exp_annotations:
              summary: 2 job(s) of the kind onboard are frozen and need an operator
              description: 'GET /v1/jobs?state=frozen says at which step, and what to do.'
      - eval_time: 1m
        alertname: UmpireServiceFrozen
        exp_alerts: []
      - eval_time: 241m
        alertname: UmpireServiceFrozen
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: A change freeze has been in force for hours
              description: 'GET /v1/freeze says why and by whom; DELETE ends it.'

  - name: Umpire down, without its database, without its queue, without its hosts
    interval: 15s
    input_series:
      - series: 'up{instance="api:8750",job="umpire"}'
        values: '0x80'
      - series: 'up{instance="w1:8750",job="umpire"}'
        values: '1x80'
      - series: 'up{instance="w2:8750",job="umpire"}'
        values: '1x80'
      - series: 'umpire_fleet_read{instance="w1:8750",job="umpire"}'
        values: '0x80'
      - series: 'umpire_queue_up{instance="w2:8750",job="umpire"}'
        values: '0x80'
      - series: 'umpire_ssh_failures_total{instance="w3:8750",job="umpire",code="ssh_connect_timeout"}'
        values: '0+10x120'
      - series: 'umpire_ssh_login_duration_seconds_count{instance="w3:8750",job="umpire",outcome="ok"}'
        values: '0+1x120'
      - series: 'umpire_ssh_failures_total{instance="w4:8750",job="umpire",code="ssh_connect_timeout"}'
        values: '0+1x120'
      - series: 'umpire_ssh_login_duration_seconds_count{instance="w4:8750",job="umpire",outcome="ok"}'
        values: '0+10x120'
      - series: 'umpire_backup_overdue_seconds{instance="w4:8750",job="umpire"}'
        values: '3500+60x120'
    alert_rule_test:
      - eval_time: 2m
        alertname: UmpireAway
        exp_alerts:
          - exp_labels: { severity: critical, instance: 'api:8750', job: umpire }
            exp_annotations:
              summary: 'Umpire at api:8750 does not answer'
              description: 'No vote depends on it, but votes are not monitored and Umpire raises no alerts.'
      - eval_time: 2m
        alertname: UmpireFleetHidden
        exp_alerts:
          - exp_labels: { severity: critical, instance: 'w2:8750', job: umpire }
            exp_annotations:
              summary: 'Umpire at w2:8750 shows Prometheus no clusters'
              description: 'Give Prometheus a token with the scope "read". Until then, no rule about votes can fire.'
      - eval_time: 2m
        alertname: UmpireDatabaseAway
        exp_alerts:
          - exp_labels: { severity: critical, instance: 'w1:8750', job: umpire }
            exp_annotations:
              summary: 'Umpire at w1:8750 cannot read its database'
              description: 'See GET /readyz and /manual/how-to/operate.'
      - eval_time: 2m
        alertname: UmpireQueueAway
        exp_alerts:
          - exp_labels: { severity: critical, instance: 'w2:8750', job: umpire }
            exp_annotations:
              summary: 'The queue of Umpire at w2:8750 does not answer'
              description: 'Nothing is lost, but no job starts and no reading is taken until it is back.'
      - eval_time: 25m
        alertname: UmpireSshFails
        exp_alerts:
          - exp_labels: { severity: warning, instance: 'w3:8750', job: umpire }
            exp_annotations:
              summary: 'Many operations of Umpire at w3:8750 over SSH are failing'
              description: 'umpire_ssh_failures_total has the codes; /manual/reference/findings says what each means.'
      - eval_time: 25m
        alertname: UmpireBackupOverdue
        exp_alerts:
          - exp_labels: { severity: warning, instance: 'w4:8750', job: umpire }
            exp_annotations:
              summary: 'Umpire at w4:8750 cannot make its regular backup'
              description: 'Its log says why. See /manual/how-to/backups.'
