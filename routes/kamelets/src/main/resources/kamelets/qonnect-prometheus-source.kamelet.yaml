apiVersion: camel.apache.org/v1
kind: Kamelet
metadata:
  name: qonnect-prometheus-source
  labels:
    camel.apache.org/kamelet.type: source
  annotations:
    camel.apache.org/provider: QONNECT
    camel.apache.org/kamelet.group: QONNECT
    camel.apache.org/kamelet.support.level: Preview
spec:
  definition:
    title: "QONNECT: readings from Prometheus"
    description: Runs an instant query and emits one reading for each series of the result.
    type: object
    required: [source, url]
    properties:
      source:
        title: Name
        description: Name of the source in readings, a DNS label.
        type: string
      url:
        title: URL
        description: Base URL of the service, without user, query and fragment.
        type: string
        pattern: '^https?://[^\s/@?#]+(/[^\s?#]*)?$'
      query:
        title: Query
        description: A PromQL query with one series for each cluster or component. Needs metric.
        type: string
      preset:
        title: Preset
        description: A ready-made query with its metric and unit, instead of query.
        type: string
        enum: [kepler, kepler-platform, kepler-joules, scaphandre, opencost, istio-p95, istio-errors]
      filter:
        title: Filter
        description: "Label matchers that a preset adds to its series, such as job=\"kepler\"."
        type: string
      metric:
        title: Metric
        description: The metric of the readings, such as power.node.
        type: string
      unit:
        title: Unit
        description: The unit of the values, such as W. With the preset opencost, its currency per hour.
        type: string
      clusterLabel:
        title: Cluster label
        description: The label of a series that names its cluster, instead of cluster and selector.
        type: string
        pattern: '^[a-zA-Z_][a-zA-Z0-9_]*$'
      component:
        title: Component
        description: The component that the values are about, as NAMESPACE/APPLICATION/COMPONENT.
        type: string
        pattern: '^[-a-z0-9]+/[-a-z0-9]+/[-a-z0-9]+$'
      componentLabel:
        title: Component label
        description: The label of a series that names its component, instead of component.
        type: string
        pattern: '^[a-zA-Z_][a-zA-Z0-9_]*$'
      workload:
        title: Workload
        description: The component's Deployment for the presets of Istio, if the two names differ.
        type: string
        pattern: '^[-.a-z0-9]+$'
      maxAge:
        title: Maximum age
        description: Older samples count as missing.
        type: string
        default: 3m
      keyFile:
        title: Key file
        description: A file with a bearer token, or with the password of user.
        type: string
      user:
        title: User
        description: The user for basic authentication.
        type: string
      tenant:
        title: Tenant
        description: The tenant of Mimir or Cortex, sent as X-Scope-OrgID.
        type: string
      caFile:
        title: CA file
        description: A PEM file with the certificates to trust instead of those of Java.
        type: string
      cluster:
        title: Cluster
        description: The cluster that the values are about.
        type: string
      selector:
        title: Selector
        description: "Labels of the clusters that the values are about, such as region=de,tier=edge, or * for all."
        type: string
      period:
        title: Period
        description: Time between two polls, such as 30s or 1h.
        type: string
        default: 1m
  types:
    out:
      mediaType: application/json
  dependencies:
  - camel:timer
  - camel:groovy
  - camel:kamelet
  template:
    from:
      # qonnect-poll-action decides at which ticks a poll is due, and says what this script must return
      uri: timer:{{routeId}}
      parameters: {delay: 0, period: 1000}
      steps:
      - setProperty:
          name: QonnectRoute
          constant: "{{routeId}}"
      - setBody:
          groovy: |
            return { settings, tools ->
              def component = settings.component?.split('/')
              def series = { String name, String... matchers -> name + '{' + [*matchers, settings.filter].findAll().join(',') + '}' }
              def by = { String... labels -> ' by (' + [*labels, settings.clusterLabel].findAll().unique().join(',') + ') ' }
              def nodeMean = { String watts -> "avg${by()}(sum${by('instance')}($watts))" }
              // Both proxies report a call, so only that of the destination is counted.
              def istio = { String name, String... matchers ->
                def workload = ['reporter="destination"', "destination_workload_namespace=\"${component?.getAt(0)}\"",
                                "destination_workload=\"${settings.workload ?: component?.getAt(2)}\""]
                "rate(${series(name, *workload, *matchers)}[2m])"
              }
              def calls = { String... matchers -> "sum${by()}(${istio('istio_requests_total', *matchers)})" }
              def presets = [
                // Kepler's zones overlap, so they must not be summed.
                'kepler': { ['power.node', 'W', nodeMean(series('kepler_node_cpu_watts', 'zone="package"'))] },
                'kepler-platform': { ['power.node', 'W', nodeMean(series('kepler_platform_watts'))] },
                'kepler-joules': { ['power.node', 'W', nodeMean("rate(${series('kepler_node_platform_joules_total')}[2m])")] },
                'scaphandre': { ['power.node', 'W', nodeMean(series('scaph_host_power_microwatts') + ' / 1e6')] },
                'opencost': { ['cost.node', settings.unit ?: 'USD/h', "avg${by()}(${series('node_total_hourly_cost')})"] },
                'istio-p95': { ['service.latency.p95', 'ms',
                                "histogram_quantile(0.95, sum${by('le')}(${istio('istio_request_duration_milliseconds_bucket')}))"] },
                // Without any failed call there is no series of them, which must count as 0.
                'istio-errors': { ['service.errors', 'ratio', "(${calls('response_code=~"5..|0"')} or 0 * ${calls()}) / ${calls()}"] }]
              def (metric, unit, query) = presets[settings.preset]?.call() ?: [settings.metric, settings.unit, settings.query]

              def authorization = { key -> settings.user ? 'Basic ' + "${settings.user}:$key".getBytes('UTF-8').encodeBase64() : "Bearer $key" }
              def ask = { promql ->
                def reply = tools.get('/api/v1/query', [query: promql, lookback_delta: tools.seconds(settings.maxAge) + 's'],
                    ['Authorization': tools.key()?.with(authorization), 'X-Scope-OrgID': settings.tenant])
                if (reply.status != 'success') tools.fail("Prometheus answered with an error: ${reply.error}")
                reply.data
              }
              def identity = { row -> row.metric.findAll { it.key != '__name__' } }

              [metric: metric, unit: unit, poll: {
                if (!query || !metric) tools.fail('Set either preset, or query and metric.')
                def data = ask(query)
                if (data.resultType != 'vector' && data.resultType != 'scalar') {
                  tools.fail("The query returns a ${data.resultType}; it must return an instant vector or a scalar.")
                }
                def rows = data.resultType == 'scalar' ? [[metric: [:], value: data.result]] : data.result
                if (!rows) tools.fail('The query returned no series. Check that its targets are up.')
                // A result has the time of the query, however old its sample is.
                def ages = data.resultType == 'scalar' ? [:] : ask("timestamp($query\n)").result.collectEntries {
                  [(identity(it)): it.value[0] - new BigDecimal(it.value[1])]
                }
                rows.groupBy { row ->
                  def subject = tools.subject()
                  [cluster: settings.clusterLabel, component: settings.componentLabel].findAll { it.value }.each { field, label ->
                    subject[field] = row.metric[label] ?: tools.fail("A series lacks the label $label. Keep it with by ($label), or filter the series.")
                  }
                  subject
                }.collect { subject, same ->
                  def text = same[0].value[1]
                  def age = ages[identity(same[0])] ?: 0
                  subject + (same.size() > 1 ? [problem: "The query returned ${same.size()} series instead of one. Aggregate them, as with avg()."]
                      : !text.isBigDecimal() ? [problem: "The query returned $text, as a quotient or quantile does without traffic."]
                      : age > tools.seconds(settings.maxAge) ? [problem: "The last sample is older than maxAge, ${settings.maxAge}."]
                      : [value: new BigDecimal(text), validFor: 3 * tools.seconds(settings.period) + 's'])
                }
              }]
            }
      - to: kamelet:qonnect-poll-action
      - split:
          simple: ${body}
          stopOnException: true
          steps:
          - to: kamelet:sink
      - script:
          groovy: exchange.getProperty('QonnectDelivered')?.call()
