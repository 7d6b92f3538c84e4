# Alert rules for Prometheus. The chart installs them as a PrometheusRule; rule_files can name this file as it is.
groups:
  - name: qonnect
    rules:
      - alert: QonnectNoLead
        expr: (max(qonnect_lead_leader) or vector(0)) < 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: No lead decides, or none can be scraped.
          description: Applications keep running, but nothing is placed or replaced. Run qonnect doctor --etcd URL.
      - alert: QonnectMassFailure
        expr: max(qonnect_mass_failure and on (instance) qonnect_lead_leader == 1) == 1
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: Most clusters are not responding, so nothing is replaced.
          description: Look for what the clusters share, such as their network path to Kafka. If they are gone, run qonnect resume.
      - alert: QonnectClusterLost
        # a cluster that is nothing but a site may be offline for days, and is left to QonnectSitesOffline
        expr: max by (cluster) (qonnect_cluster_state{state="Lost"} and on (instance) qonnect_lead_leader == 1) == 1 unless on (cluster) qonnect_cluster_site
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: "Cluster {{ $labels.cluster }} is lost."
          description: "Its components start elsewhere. Run qonnect describe cluster {{ $labels.cluster }}."
      - alert: QonnectWishesNotTakenIn
        expr: max(qonnect_streams_stalled_seconds{stage="intake"} > 0)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Published applications are neither accepted nor refused.
          description: See whether an instance of Streams runs, and read its log.
      - alert: QonnectScoringStalled
        expr: max by (stage) (qonnect_streams_stalled_seconds{stage!="intake"} > 0)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The stage {{ $labels.stage }} of Streams reads nothing."
          description: Placements rest on old values. See whether an instance of Streams runs, and read its log.
      - alert: QonnectComponentDown
        # a component that never ran takes nothing from its users, and is left to QonnectComponentNotAsWished
        expr: max by (application, component) (qonnect_component_unhealthy{health="Down", cause!~"NeverRan|NotUpYet|DataMoving"})
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.component }} of {{ $labels.application }} was serving, and is down."
          description: "Run qonnect describe app {{ $labels.application }}, or qonnect doctor for what helps."
      - alert: QonnectComponentDegraded
        expr: max by (application, component) (qonnect_component_unhealthy{health="Degraded", cause!="CopiesMissing"} and on (instance) qonnect_lead_leader == 1)
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.component }} of {{ $labels.application }} serves in part, or its cluster is not responding."
          description: "Run qonnect describe app {{ $labels.application }}."
      - alert: QonnectTooFewCopies
        expr: max by (application, component) (qonnect_component_unhealthy{cause="CopiesMissing"} and on (instance) qonnect_lead_leader == 1)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.component }} of {{ $labels.application }} serves in fewer clusters than it asks for."
          description: "Run qonnect describe app {{ $labels.application }}. See docs/runbook.md#too-few-clusters."
      - alert: QonnectSitesOffline
        expr: max by (application, component) (qonnect_component_sites_offline_ratio and on (instance) qonnect_lead_leader == 1) > 0.25
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "More than a quarter of the sites of {{ $labels.component }} of {{ $labels.application }} are offline."
          description: "Run qonnect get sites {{ $labels.application }}. See docs/runbook.md#sites-are-offline."
      - alert: QonnectRolloutStalled
        expr: max by (application) (qonnect_rollout_wave{state=~"Halted|RolledBack"})
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "The newest version of {{ $labels.application }} failed in wave {{ $value }}."
          description: "Run qonnect describe app {{ $labels.application }}. See docs/runbook.md#a-roll-out-has-stopped."
      - alert: QonnectComponentNotAsWished
        # waves and moves with data may take hours, and the other exceptions have alerts of their own
        expr: >-
          max by (application, component) (qonnect_component_not_as_wished{state!="MovingData"})
          unless on (application, component) qonnect_component_unhealthy{cause="CopiesMissing"}
          unless on (application, component) (qonnect_component_copies and on (application) qonnect_rollout_wave{state!="Waiting"})
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.component }} of {{ $labels.application }} does not run as specified."
          description: "Run qonnect describe app {{ $labels.application }}."
      - alert: QonnectSourceSilent
        expr: max by (source, metric) (qonnect_source_silent > 0)
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The source {{ $labels.source }} gives no value of {{ $labels.metric }}."
          description: Placements rest on its last value. Run qonnect doctor for the cause.
      - alert: QonnectLeadChangesOften
        expr: changes(max(qonnect_lead_epoch)[10m:15s]) >= 4
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: The lead has changed at least four times in ten minutes.
          description: Kafka or etcd is unstable. The events TermEnded of qonnect events say which.
      - alert: QonnectApiErrors
        expr: sum by (instance) (rate(qonnect_api_requests_total{code=~"0|401|429|5.."}[5m])) > 0.1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The API server fails the requests of {{ $labels.instance }}."
          description: Read the log of that agent, and check the API server of its cluster.
  # Without sealing these metrics do not exist, and no alert fires.
  - name: qonnect-sealing
    rules:
      - alert: QonnectKeyFileUnusable
        expr: max by (instance) (qonnect_sealing_key_file_usable) == 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "The key file of {{ $labels.instance }} is missing or damaged."
          description: Without the keys, components with Secrets do not fail over. Restart no lead or Streams. See docs/runbook.md#keymissing.
      - alert: QonnectKeysDiffer
        # the kubelets bring a rotation to the pods at different times
        expr: max by (instance) (qonnect_sealing_keys and qonnect_sealing_key_file_usable == 1) < scalar(max(qonnect_sealing_keys))
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has fewer keys than other leads or instances of Streams."
          description: A rotation has not reached its key file. See docs/runbook.md#keymissing.
  # Without a hub these metrics do not exist, and no alert fires.
  - name: qonnect-hub
    rules:
      - alert: QonnectHubNotMirrored
        # the past day stands in for gateways that are all down
        expr: max(max_over_time(qonnect_hub_leader[1d])) unless max(qonnect_hub_leader) == 1
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: No gateway mirrors the hub, or none can be scraped.
          description: Applications keep running, but changes in the hub do not reach them. See docs/runbook.md#no-gateway-mirrors-the-hub.
      - alert: QonnectHubRequestsFail
        expr: sum by (step) (rate(qonnect_hub_failures_total[5m])) > 0.02
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "A gateway keeps failing in the hub, at the step {{ $labels.step }}."
          description: Read the log of the gateways. See docs/runbook.md#no-gateway-mirrors-the-hub.
      - alert: QonnectHubResourceWaits
        expr: >-
          max by (kind, resource) (qonnect_hub_resource_not_ready{reason=~"Unseen|Published|WaitingForTenant|Deleting"}
          and on (instance) qonnect_hub_leader == 1)
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "A change of the {{ $labels.kind }} {{ $labels.resource }} does not get through."
          description: Check Kafka and Streams with qonnect doctor. See docs/runbook.md#a-resource-waits.
      - alert: QonnectHubResourceNotInForce
        # the reasons that are left out belong to an application that is in force, or have an alert of their own
        expr: >-
          max by (kind, resource, reason) (qonnect_hub_resource_not_ready{condition="Stalled", reason!~"Pending|Partial|CopiesFail|NotAvailable|Disconnected|Stalled|DeletionHeld"}
          and on (instance) qonnect_hub_leader == 1)
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The {{ $labels.kind }} {{ $labels.resource }} is {{ $labels.reason }}."
          description: What runs differs from what the hub says. See docs/runbook.md#a-resource-is-not-in-force.
      - alert: QonnectHubDeletionsHeld
        expr: count(qonnect_hub_resource_not_ready{reason="DeletionHeld"} and on (instance) qonnect_hub_leader == 1)
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "The hub holds {{ $value }} deletions, because too many came at once."
          description: List them with qonnect resume --deletions --dry-run. See docs/runbook.md#deletionheld.
      - alert: QonnectHubCertificateExpires
        expr: min(qonnect_hub_certificate_expiry_timestamp_seconds) - time() < 7 * 86400
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: The certificate of the hub's webhook expires within a week, or has expired.
          description: Renew it. See docs/runbook.md#the-webhook-does-not-answer.
