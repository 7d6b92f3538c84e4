# Unit tests of the alerts on keys, for `promtool test rules`. AlertRulesTest runs them.
rule_files: [../../../../charts/qonnect-control/files/alerts.yaml]
tests:
  - name: the keys arrive after the start, and a rotation reaches one pod later
    interval: 1m
    input_series:
      - {series: 'qonnect_lead_leader{instance="lead"}', values: 1x30}
      - {series: 'qonnect_sealing_key_file_usable{instance="lead"}', values: 0 0 1x28}
      - {series: 'qonnect_sealing_key_file_usable{instance="streams"}', values: 1x30}
      - {series: 'qonnect_sealing_keys{instance="lead"}', values: 0 0 1x11 2x16}
      - {series: 'qonnect_sealing_keys{instance="streams"}', values: 1x10 2x19}
    promql_expr_test:
      - {eval_time: 6m, expr: 'count by (alertname) (ALERTS{alertstate="firing"})', exp_samples: []}
      - {eval_time: 13m, expr: 'count by (alertname) (ALERTS{alertstate="firing"})', exp_samples: []}
  - name: the Secret is deleted, and a lead restarts
    interval: 1m
    input_series:
      - {series: 'qonnect_lead_leader{instance="lead"}', values: 1x30}
      - {series: 'qonnect_sealing_key_file_usable{instance="lead"}', values: 0x30}
      - {series: 'qonnect_sealing_key_file_usable{instance="streams"}', values: 0x30}
      - {series: 'qonnect_sealing_keys{instance="lead"}', values: 0x30}
      - {series: 'qonnect_sealing_keys{instance="streams"}', values: 1x30}
    promql_expr_test:
      - {eval_time: 30m, expr: 'count by (alertname) (ALERTS{alertstate="firing"})', exp_samples: [{value: 2, labels: '{alertname="QonnectKeyFileUnusable"}'}]}
  - name: a rotation does not reach a lead
    interval: 1m
    input_series:
      - {series: 'qonnect_lead_leader{instance="lead"}', values: 1x30}
      - {series: 'qonnect_sealing_key_file_usable{instance="lead"}', values: 1x30}
      - {series: 'qonnect_sealing_key_file_usable{instance="streams"}', values: 1x30}
      - {series: 'qonnect_sealing_keys{instance="lead"}', values: 1x30}
      - {series: 'qonnect_sealing_keys{instance="streams"}', values: 2x30}
    promql_expr_test:
      - {eval_time: 30m, expr: 'count by (alertname, instance) (ALERTS{alertstate="firing"})', exp_samples: [{value: 1, labels: '{alertname="QonnectKeysDiffer", instance="lead"}'}]}
