# Unit tests of the hub's alerts, for `promtool test rules`. AlertRulesTest runs them.
rule_files: [../../../../charts/qonnect-control/files/alerts.yaml]
tests:
  - name: a federation without a hub
    interval: 1m
    input_series:
      - {series: 'qonnect_lead_leader{instance="lead"}', values: 1x30}
    promql_expr_test:
      - {eval_time: 30m, expr: 'ALERTS{alertstate="firing", alertname=~"QonnectHub.*"}', exp_samples: []}
  - name: another gateway takes over
    interval: 1m
    input_series:
      - {series: 'qonnect_hub_leader{instance="a"}', values: 1 1 1 stale}
      - {series: 'qonnect_hub_leader{instance="b"}', values: 0 0 0 0 1x26}
    promql_expr_test:
      - {eval_time: 4m, expr: 'ALERTS{alertstate="firing", alertname=~"QonnectHub.*"}', exp_samples: []}
      - {eval_time: 30m, expr: 'ALERTS{alertstate="firing", alertname=~"QonnectHub.*"}', exp_samples: []}
  - name: no gateway gets the lease
    interval: 1m
    input_series:
      - {series: 'qonnect_hub_leader{instance="b"}', values: 0x30}
    promql_expr_test:
      - {eval_time: 3m, expr: 'ALERTS{alertstate="firing", alertname=~"QonnectHub.*"}', exp_samples: [
          {value: 1, labels: 'ALERTS{alertstate="firing", alertname="QonnectHubNotMirrored", severity="critical"}'}]}
  - name: all gateways are gone
    interval: 1m
    input_series:
      - {series: 'qonnect_hub_leader{instance="a"}', values: 1 1 stale}
    promql_expr_test:
      - {eval_time: 3m, expr: 'ALERTS{alertstate="firing", alertname=~"QonnectHub.*"}', exp_samples: []}
      - {eval_time: 3h, expr: 'ALERTS{alertstate="firing", alertname=~"QonnectHub.*"}', exp_samples: [
          {value: 1, labels: 'ALERTS{alertstate="firing", alertname="QonnectHubNotMirrored", severity="critical"}'}]}
  - name: failures that last, and a burst
    interval: 1m
    input_series:
      - {series: 'qonnect_hub_leader{instance="a"}', values: 1x30}
      - {series: 'qonnect_hub_failures_total{instance="a", step="watch"}', values: 0+6x30}
      - {series: 'qonnect_hub_failures_total{instance="a", step="lease"}', values: 0 0 60x28}
    promql_expr_test:
      - {eval_time: 9m, expr: 'ALERTS{alertstate="firing", alertname=~"QonnectHub.*"}', exp_samples: []}
      - {eval_time: 13m, expr: 'ALERTS{alertstate="firing", alertname=~"QonnectHub.*"}', exp_samples: [
          {value: 1, labels: 'ALERTS{alertstate="firing", alertname="QonnectHubRequestsFail", severity="warning", step="watch"}'}]}
  - name: a change waits under two reasons, and a slow roll-out does not
    interval: 1m
    input_series:
      - {series: 'qonnect_hub_leader{instance="a"}', values: 1x30}
      - {series: 'qonnect_hub_resource_not_ready{instance="a", kind="Application", resource="shop/web", condition="Reconciling", reason="Unseen"}', values: 1x4 stale}
      - {series: 'qonnect_hub_resource_not_ready{instance="a", kind="Application", resource="shop/web", condition="Reconciling", reason="Published"}', values: _x5 1x25}
      - {series: 'qonnect_hub_resource_not_ready{instance="a", kind="Application", resource="shop/db", condition="Reconciling", reason="Placing"}', values: 1x30}
    promql_expr_test:
      - {eval_time: 9m, expr: 'ALERTS{alertstate="firing", alertname=~"QonnectHub.*"}', exp_samples: []}
      - {eval_time: 11m, expr: 'ALERTS{alertstate="firing", alertname=~"QonnectHub.*"}', exp_samples: [
          {value: 1, labels: 'ALERTS{alertstate="firing", alertname="QonnectHubResourceWaits", severity="warning", kind="Application", resource="shop/web"}'}]}
  - name: refused resources, as the leader sees them
    interval: 1m
    input_series:
      - {series: 'qonnect_hub_leader{instance="a"}', values: 1x30}
      - {series: 'qonnect_hub_leader{instance="b"}', values: 0x30}
      - {series: 'qonnect_hub_resource_not_ready{instance="a", kind="Tenant", resource="shop", condition="Stalled", reason="Invalid"}', values: 1x30}
      - {series: 'qonnect_hub_resource_not_ready{instance="a", kind="Application", resource="shop/web", condition="Stalled", reason="Refused"}', values: 1x30}
      - {series: 'qonnect_hub_resource_not_ready{instance="a", kind="Application", resource="shop/db", condition="Stalled", reason="Pending"}', values: 1x30}
      - {series: 'qonnect_hub_resource_not_ready{instance="b", kind="Application", resource="shop/old", condition="Stalled", reason="Refused"}', values: 1x30}
    promql_expr_test:
      - {eval_time: 14m, expr: 'ALERTS{alertstate="firing", alertname=~"QonnectHub.*"}', exp_samples: []}
      - {eval_time: 16m, expr: 'ALERTS{alertstate="firing", alertname=~"QonnectHub.*"}', exp_samples: [
          {value: 1, labels: 'ALERTS{alertstate="firing", alertname="QonnectHubResourceNotInForce", severity="warning", kind="Tenant", resource="shop", reason="Invalid"}'},
          {value: 1, labels: 'ALERTS{alertstate="firing", alertname="QonnectHubResourceNotInForce", severity="warning", kind="Application", resource="shop/web", reason="Refused"}'}]}
  - name: held deletions are one alert
    interval: 1m
    input_series:
      - {series: 'qonnect_hub_leader{instance="a"}', values: 1x30}
      - {series: 'qonnect_hub_resource_not_ready{instance="a", kind="Application", resource="shop/web", condition="Stalled", reason="DeletionHeld"}', values: 1x30}
      - {series: 'qonnect_hub_resource_not_ready{instance="a", kind="Application", resource="shop/db", condition="Stalled", reason="DeletionHeld"}', values: 1x30}
    promql_expr_test:
      - {eval_time: 20m, expr: 'ALERTS{alertstate="firing", alertname=~"QonnectHub.*"}', exp_samples: [
          {value: 1, labels: 'ALERTS{alertstate="firing", alertname="QonnectHubDeletionsHeld", severity="warning"}'}]}
  - name: a certificate enters its last week after ten minutes
    interval: 1m
    input_series:
      - {series: 'qonnect_hub_leader{instance="a"}', values: 1x30}
      - {series: 'qonnect_hub_certificate_expiry_timestamp_seconds{instance="a"}', values: 605400x30}
    promql_expr_test:
      - {eval_time: 15m, expr: 'ALERTS{alertstate="firing", alertname=~"QonnectHub.*"}', exp_samples: []}
      - {eval_time: 22m, expr: 'ALERTS{alertstate="firing", alertname=~"QonnectHub.*"}', exp_samples: [
          {value: 1, labels: 'ALERTS{alertstate="firing", alertname="QonnectHubCertificateExpires", severity="warning"}'}]}
