# Unit tests of the alerts on spread components, for `promtool test rules`. AlertRulesTest runs them.
rule_files: [../../../../charts/qonnect-control/files/alerts.yaml]
tests:
  - name: a few shops are offline
    interval: 1m
    input_series:
      - {series: 'qonnect_lead_leader{instance="lead"}', values: 1x30}
      - {series: 'qonnect_cluster_state{instance="lead", cluster="shop-1", state="Lost"}', values: 1x30}
      - {series: 'qonnect_cluster_site{instance="lead", cluster="shop-1"}', values: 1x30}
      - {series: 'qonnect_component_sites_offline_ratio{instance="lead", application="shops/shops", component="till"}', values: 0.1x30}
    promql_expr_test:
      - {eval_time: 30m, expr: 'count by (alertname) (ALERTS{alertstate="firing"})', exp_samples: []}
  - name: many shops are offline, and a cloud cluster is lost
    interval: 1m
    input_series:
      - {series: 'qonnect_lead_leader{instance="lead"}', values: 1x30}
      - {series: 'qonnect_cluster_state{instance="lead", cluster="cloud-1", state="Lost"}', values: 1x30}
      - {series: 'qonnect_component_sites_offline_ratio{instance="lead", application="shops/shops", component="till"}', values: 0.4x30}
    promql_expr_test:
      - {eval_time: 30m, expr: 'count by (alertname) (ALERTS{alertstate="firing"})', exp_samples: [{value: 1, labels: '{alertname="QonnectClusterLost"}'}, {value: 1, labels: '{alertname="QonnectSitesOffline"}'}]}
  - name: two of three
    interval: 1m
    input_series:
      - {series: 'qonnect_lead_leader{instance="lead"}', values: 1x30}
      - {series: 'qonnect_component_unhealthy{instance="lead", application="shops/shops", component="till", health="Degraded", cause="CopiesMissing"}', values: 1x30}
      - {series: 'qonnect_component_not_as_wished{instance="lead", application="shops/shops", component="till", state="Pending"}', values: 1x30}
    promql_expr_test:
      - {eval_time: 30m, expr: 'count by (alertname) (ALERTS{alertstate="firing"})', exp_samples: [{value: 1, labels: '{alertname="QonnectTooFewCopies"}'}]}
  - name: a long wave
    interval: 1m
    input_series:
      - {series: 'qonnect_lead_leader{instance="lead"}', values: 1x30}
      - {series: 'qonnect_component_copies{instance="lead", application="shops/shops", component="till", state="Serving"}', values: 1x30}
      - {series: 'qonnect_component_not_as_wished{instance="lead", application="shops/shops", component="till", state="NotAvailable"}', values: 1x30}
      - {series: 'qonnect_rollout_wave{instance="lead", application="shops/shops", state="Progressing"}', values: 1x30}
    promql_expr_test:
      - {eval_time: 30m, expr: 'count by (alertname) (ALERTS{alertstate="firing"})', exp_samples: []}
  - name: a wave that waits for silent sites
    interval: 1m
    input_series:
      - {series: 'qonnect_lead_leader{instance="lead"}', values: 1x30}
      - {series: 'qonnect_component_copies{instance="lead", application="shops/shops", component="till", state="Serving"}', values: 1x30}
      - {series: 'qonnect_component_not_as_wished{instance="lead", application="shops/shops", component="till", state="NotAvailable"}', values: 1x30}
      - {series: 'qonnect_rollout_wave{instance="lead", application="shops/shops", state="Waiting"}', values: 1x30}
    promql_expr_test:
      - {eval_time: 30m, expr: 'count by (alertname) (ALERTS{alertstate="firing"})', exp_samples: [{value: 1, labels: '{alertname="QonnectComponentNotAsWished"}'}]}
  - name: a rollback
    interval: 1m
    input_series:
      - {series: 'qonnect_lead_leader{instance="lead"}', values: 1x30}
      - {series: 'qonnect_component_copies{instance="lead", application="shops/shops", component="till", state="Serving"}', values: 1x30}
      - {series: 'qonnect_component_not_as_wished{instance="lead", application="shops/shops", component="till", state="NotAvailable"}', values: 1x30}
      - {series: 'qonnect_rollout_wave{instance="lead", application="shops/shops", state="RolledBack"}', values: 1x30}
    promql_expr_test:
      - {eval_time: 30m, expr: 'count by (alertname) (ALERTS{alertstate="firing"})', exp_samples: [{value: 1, labels: '{alertname="QonnectRolloutStalled"}'}]}
