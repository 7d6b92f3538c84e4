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
          summary: Most clusters are silent, so nothing is replaced.
          description: Look for what the clusters share, such as their way to Kafka. If they are gone, run qonnect resume.
      - alert: QonnectClusterLost
        expr: max by (cluster) (qonnect_cluster_state{state="Lost"} and on (instance) qonnect_lead_leader == 1) == 1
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
      - alert: QonnectComponentNotAsWished
        expr: max by (application, component) (qonnect_component_not_as_wished)
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.component }} of {{ $labels.application }} does not run as wished."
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
