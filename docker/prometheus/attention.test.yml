# Unit tests of the alert rules about maintenance, renewals and incidents: promtool test rules docker/prometheus/attention.test.yml
rule_files: [umpire.rules.yml]
evaluation_interval: 15s

tests:
  - name: Announced faults fire only after their window has ended
    interval: 1m
    input_series:
      - series: 'umpire_vote_state{instance="i",job="umpire",customer="N",cluster="c1",arbiter="a1",cluster_id="1",state="at-risk",presence="absent"}'
        values: '1x40'
      - series: 'umpire_vote_losses_survived{instance="i",job="umpire",customer="N",cluster="c1",arbiter="a1",cluster_id="1",with="arbiter"}'
        values: '0x40'
      - series: 'umpire_fault_announced{instance="i",job="umpire",customer="N",cluster="c1",arbiter="a1",cluster_id="1"}'
        values: '1x30 stale'
      - series: 'umpire_vote_state{instance="i",job="umpire",customer="N",cluster="c2",arbiter="a1",cluster_id="2",state="unknown",presence="unknown"}'
        values: '1x40'
      - series: 'umpire_fault_announced{instance="i",job="umpire",customer="N",cluster="c2",arbiter="a1",cluster_id="2"}'
        values: '1x30 stale'
      - series: 'umpire_arbiter_state{instance="i",job="umpire",arbiter="a1",qnetd="shared",state="unreachable"}'
        values: '1x40'
      - series: 'umpire_view_age_seconds{instance="i",job="umpire",arbiter="a1",qnetd="shared",source="arbiter"}'
        values: '0+60x40'
      - series: 'umpire_fault_announced{instance="i",job="umpire",arbiter="a1",qnetd="shared"}'
        values: '1x30 stale'
      - series: 'umpire_arbiter_state{instance="i",job="umpire",arbiter="a1",qnetd="5410",state="degraded"}'
        values: '1x40'
      - series: 'umpire_fault_announced{instance="i",job="umpire",arbiter="a1",qnetd="5410",customer="N"}'
        values: '1x30 stale'
      - series: 'umpire_vote_state{instance="i",job="umpire",customer="N",cluster="c3",arbiter="a1",cluster_id="3",state="lost",presence="absent"}'
        values: '1x40'
      - series: 'umpire_fault_announced{instance="i",job="umpire",customer="N",cluster="c3",arbiter="a1",cluster_id="3"}'
        values: '1x30 stale'
      - series: 'umpire_ssh_failures_total{instance="i",job="umpire",code="ssh_connect_timeout"}'
        values: '0+40x40'
      - series: 'umpire_ssh_login_duration_seconds_count{instance="i",job="umpire",outcome="ok"}'
        values: '0+4x40'
    alert_rule_test:
      - { eval_time: 30m, alertname: UmpireQuorumLost, exp_alerts: [] }
      - { eval_time: 30m, alertname: UmpireVoteAbsent, exp_alerts: [] }
      - { eval_time: 30m, alertname: UmpireClusterAtRisk, exp_alerts: [] }
      - { eval_time: 30m, alertname: UmpireClusterUnknown, exp_alerts: [] }
      - { eval_time: 30m, alertname: UmpireNoNodeMayFail, exp_alerts: [] }
      - { eval_time: 30m, alertname: UmpireArbiterUnreachable, exp_alerts: [] }
      - { eval_time: 30m, alertname: UmpireArbiterDegraded, exp_alerts: [] }
      - { eval_time: 30m, alertname: UmpireArbiterViewOld, exp_alerts: [] }
      - { eval_time: 30m, alertname: UmpireSshFails, exp_alerts: [] }
      - eval_time: 37m
        alertname: UmpireClusterAtRisk
        exp_alerts:
          - exp_labels: { severity: warning, customer: N, cluster: c1, arbiter: a1, cluster_id: '1', state: at-risk }
            exp_annotations:
              summary: c1 of N is at risk
              description: 'The cluster has been degraded for 5 minutes. GET /v1/clusters/1/vote has the reasons.'
      - eval_time: 32m
        alertname: UmpireArbiterUnreachable
        exp_alerts:
          - exp_labels: { severity: critical, arbiter: a1, qnetd: shared, state: unreachable }
            exp_annotations:
              summary: The arbiter a1 cannot be reached
              description: 'Umpire cannot reach its qnetd. GET /v1/fleet/summary has the reason; votes of its clusters are judged by their nodes alone.'

  - name: A window hides no older fault, no stop that it did not announce, and nothing of another cluster or of the arbiter
    interval: 1m
    input_series:
      - series: 'umpire_vote_state{instance="i",job="umpire",customer="N",cluster="c1",arbiter="a1",cluster_id="1",state="at-risk",presence="degraded"}'
        values: '1x10'
      - series: 'umpire_maintenance{instance="i",job="umpire",customer="N",cluster="c1",arbiter="a1",cluster_id="1"}'
        values: '1x10'
      - series: 'umpire_vote_state{instance="i",job="umpire",customer="N",cluster="c2",arbiter="a1",cluster_id="2",state="lost",presence="absent"}'
        values: '1x10'
      - series: 'umpire_maintenance{instance="i",job="umpire",customer="N",cluster="c2",arbiter="a1",cluster_id="2"}'
        values: '1x10'
      - series: 'umpire_vote_state{instance="i",job="umpire",customer="N",cluster="c3",arbiter="a1",cluster_id="3",state="at-risk",presence="degraded"}'
        values: '1x10'
      - series: 'umpire_fault_announced{instance="i",job="umpire",customer="N",cluster="c3",arbiter="a1",cluster_id="3"}'
        values: '1x10'
      - series: 'umpire_arbiter_state{instance="i",job="umpire",arbiter="a1",qnetd="shared",state="unreachable"}'
        values: '1x10'
    alert_rule_test:
      - eval_time: 6m
        alertname: UmpireClusterAtRisk
        exp_alerts:
          - exp_labels: { severity: warning, customer: N, cluster: c1, arbiter: a1, cluster_id: '1', state: at-risk }
            exp_annotations:
              summary: c1 of N is at risk
              description: 'The cluster has been degraded for 5 minutes. GET /v1/clusters/1/vote has the reasons.'
      - eval_time: 6m
        alertname: UmpireQuorumLost
        exp_alerts:
          - exp_labels: { severity: critical, customer: N, cluster: c2, arbiter: a1, cluster_id: '2', state: lost }
            exp_annotations:
              summary: c2 of N has lost its quorum
              description: 'No partition of the cluster is quorate. GET /v1/clusters/2/vote has the reasons.'
      - eval_time: 6m
        alertname: UmpireArbiterUnreachable
        exp_alerts:
          - exp_labels: { severity: critical, arbiter: a1, qnetd: shared, state: unreachable }
            exp_annotations:
              summary: The arbiter a1 cannot be reached
              description: 'Umpire cannot reach its qnetd. GET /v1/fleet/summary has the reason; votes of its clusters are judged by their nodes alone.'

  - name: A renewal fires after three failures, but not during maintenance
    interval: 1m
    input_series:
      - series: 'umpire_renewal_failures{instance="i",job="umpire",customer="N",cluster="c1",arbiter="a1",cluster_id="1"}'
        values: '3x20'
      - series: 'umpire_renewal_failures{instance="i",job="umpire",customer="N",cluster="c2",arbiter="a1",cluster_id="2"}'
        values: '2x20'
      - series: 'umpire_renewal_failures{instance="i",job="umpire",customer="N",cluster="c3",arbiter="a1",cluster_id="3"}'
        values: '5x20'
      - series: 'umpire_maintenance{instance="i",job="umpire",customer="N",cluster="c3",arbiter="a1",cluster_id="3"}'
        values: '1x20'
      - series: 'umpire_renewal_failures{instance="i",job="umpire",arbiter="a1",qnetd="shared"}'
        values: '4x20'
    alert_rule_test:
      - { eval_time: 14m, alertname: UmpireRenewalFails, exp_alerts: [] }
      - eval_time: 15m
        alertname: UmpireRenewalFails
        exp_alerts:
          - exp_labels: { severity: warning, customer: N, cluster: c1, arbiter: a1, cluster_id: '1' }
            exp_annotations:
              summary: The renewal for c1 of N has failed 3 times
              description: 'GET /v1/renewals?failing=true says why.'
          - exp_labels: { severity: warning, arbiter: a1, qnetd: shared }
            exp_annotations:
              summary: The renewal for a1 has failed 4 times
              description: 'GET /v1/renewals?failing=true says why.'

  - name: A reported incident fires unless a rule about votes or arbiters does
    interval: 1m
    input_series:
      - series: 'umpire_incidents_open{instance="i",job="umpire",customer="N",cluster="c1",arbiter="a1",cluster_id="1",cause="guest_down",severity="error",state="reported"}'
        values: '1x10'
      - series: 'umpire_incidents_open{instance="i",job="umpire",customer="N",cluster="c1",arbiter="a1",cluster_id="1",cause="guest_down",severity="warning",state="reported"}'
        values: '1x10'
      - series: 'umpire_incidents_open{instance="i",job="umpire",customer="N",cluster="c1",arbiter="a1",cluster_id="1",cause="not_conformant",severity="error",state="muted"}'
        values: '1x10'
      - series: 'umpire_incidents_open{instance="i",job="umpire",customer="N",cluster="c1",arbiter="a1",cluster_id="1",cause="node_down",severity="error",state="cleared"}'
        values: '1x10'
      - series: 'umpire_incidents_open{instance="i",job="umpire",customer="N",cluster="c1",arbiter="a1",cluster_id="1",cause="bad_line",severity="error",state="waiting"}'
        values: '1x10'
      - series: 'umpire_vote_state{instance="i",job="umpire",customer="N",cluster="c1",arbiter="a1",cluster_id="1",state="ok",presence="present"}'
        values: '1x10'
      - series: 'umpire_incidents_open{instance="i",job="umpire",customer="N",cluster="c2",arbiter="a1",cluster_id="2",cause="node_down",severity="error",state="reported"}'
        values: '1x10'
      - series: 'umpire_vote_state{instance="i",job="umpire",customer="N",cluster="c2",arbiter="a1",cluster_id="2",state="at-risk",presence="degraded"}'
        values: '1x10'
      - series: 'umpire_incidents_open{instance="i",job="umpire",customer="N",cluster="c3",arbiter="a1",cluster_id="3",cause="not_conformant",severity="error",state="reported"}'
        values: '1x10'
      - series: 'umpire_vote_state{instance="i",job="umpire",customer="N",cluster="c3",arbiter="a1",cluster_id="3",state="at-risk",presence="degraded"}'
        values: '1x10'
      - series: 'umpire_fault_announced{instance="i",job="umpire",customer="N",cluster="c3",arbiter="a1",cluster_id="3"}'
        values: '1x10'
      - series: 'umpire_incidents_open{instance="i",job="umpire",arbiter="a1",cause="arbiter_down",severity="error",state="reported"}'
        values: '1x10'
      - series: 'umpire_arbiter_state{instance="i",job="umpire",arbiter="a1",qnetd="shared",state="unreachable"}'
        values: '1x10'
      - series: 'umpire_incidents_open{instance="i",job="umpire",cause="umpire_disk_low",severity="error",state="reported"}'
        values: '1x10'
    alert_rule_test:
      - eval_time: 5m
        alertname: UmpireIncidentOpen
        exp_alerts:
          - exp_labels: { severity: warning, customer: N, cluster: c1, arbiter: a1, cluster_id: '1', cause: guest_down }
            exp_annotations:
              summary: Umpire reports guest_down on c1 for N
              description: '"umpire status" says what to do.'
          - exp_labels:
              { severity: warning, customer: N, cluster: c3, arbiter: a1, cluster_id: '3', cause: not_conformant }
            exp_annotations:
              summary: Umpire reports not_conformant on c3 for N
              description: '"umpire status" says what to do.'
          - exp_labels: { severity: warning, cause: umpire_disk_low }
            exp_annotations:
              summary: Umpire reports umpire_disk_low
              description: '"umpire status" says what to do.'
