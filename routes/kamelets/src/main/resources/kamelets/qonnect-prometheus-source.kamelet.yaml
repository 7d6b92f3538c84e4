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
        enum: [kepler, kepler-platform, kepler-joules, scaphandre, opencost, istio-p95, istio-errors, istio-traffic]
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
      kind:
        title: Kind
        description: What the values of carbon.intensity count.
        type: string
        enum: [life-cycle, direct, marginal]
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
              long period = tools.seconds(settings.period)
              def series = { String name, String... matchers -> name + '{' + [*matchers, settings.filter].findAll().join(',') + '}' }
              def labels = { String... names -> '(' + [*names, settings.clusterLabel].findAll().unique().join(',') + ') ' }
              def by = { String... names -> ' by ' + labels(*names) }
              def number = { row -> row.value[1].isBigDecimal() ? row.value[1] as double : null }
              def mean = { List values -> values.sum() / values.size() }
              def authorization = { key -> settings.user ? 'Basic ' + "${settings.user}:$key".getBytes('UTF-8').encodeBase64() : "Bearer $key" }
              def ask = { promql ->
                def reply = tools.get('/api/v1/query', [query: promql, lookback_delta: tools.seconds(settings.maxAge) + 's'],
                    ['Authorization': tools.key()?.with(authorization), 'X-Scope-OrgID': settings.tenant])
                if (reply.status != 'success') tools.fail("Prometheus answered with an error: ${reply.error}")
                // Thanos and remote reads name a store that failed in warnings. Some versions of Prometheus put mere hints there too.
                def warning = reply.warnings?.find { !it.startsWith('PromQL info') }
                if (warning || reply.isPartial) tools.fail("The answer is partial, so it is not used: ${warning ?: 'some storage nodes did not answer.'}")
                reply.data
              }
              // Joins queries into one. A label of a series says which of them gave it.
              def tagged = { Map queries, String label = 'qonnect_part' -> queries.collect { name, promql -> "label_replace($promql, \"$label\", \"$name\", \"\", \"\")" }.join(' or ') }
              def single = { List rows ->
                rows.size() > 1 ? [problem: "The query returned ${rows.size()} series instead of one. Aggregate them, as with avg()."]
                    : number(rows[0]) == null ? [problem: "The query returned ${rows[0].value[1]}, as a quotient or quantile does without traffic."]
                    : [value: new BigDecimal(rows[0].value[1])]
              }

              // A preset has a metric, a unit and a query. It may have more queries (parts), and a closure (read) that turns the
              // series of one cluster into readings.

              // Returns the idle watts of a node and the watts of a core at work, from samples of a cluster's mean node.
              def split = { List samples ->
                def loaded = samples.findAll { it.cores != null && it.watts > 0 }
                // Kepler 0.10 calls watts times usage "active". Per core, that rises with the load, so it is not what a core adds.
                def busy = loaded.findAll { it.cores >= 0.25 && it.idle > 0 && it.active > 0 }
                if (2 * busy.count { it.proportional == null || Math.abs(it.active - it.proportional) > 0.01 * it.watts } > busy.size()) {
                  return [idle: busy.last().idle, core: busy*.active.sum() / busy*.cores.sum()]
                }
                if (loaded.size() < 4 || loaded*.cores.max() - loaded*.cores.min() < 0.25) return [:]
                def middle = [cores: mean(loaded*.cores), watts: mean(loaded*.watts)]
                def spread = { a, b -> loaded.sum { (it[a] - middle[a]) * (it[b] - middle[b]) } }
                def core = spread('cores', 'watts') / spread('cores', 'cores'), idle = middle.watts - core * middle.cores
                // The line must explain four fifths of how the watts vary.
                core > 0 && idle > 0 && core * spread('cores', 'watts') >= 0.8 * spread('watts', 'watts') ? [idle: idle, core: core] : [:]
              }
              def power = { String meter, String watts, Map load ->
                def nodes = { promql -> "sum${by('instance')}($promql)" }
                def target = 'on ' + labels('job', 'instance')
                def past = null
                [metric: 'power.node', unit: 'W', query: "avg${by()}(${nodes(watts)})",
                 parts: [zero: "count${by()}(${nodes(watts)} <= 0)",
                         // A node that has left the cluster is no target any more, so it is not missing.
                         missing: "count${by()}(up and $target last_over_time($meter[6h]) unless $target $meter)"]
                     + (load ? [load: "count${by()}(${load.cores})"] : [:]),
                 read: { rows, parts ->
                   def whole = parts.missing ? [problem: "${parts.missing[0].value[1]} of the nodes no longer report their watts. Check their targets in Prometheus."]
                       : parts.zero || number(rows[0]) == 0 ? [problem: 'A node reports 0 W, or its counter stands still. A running node draws power, so check its meter.']
                       : single(rows)
                   if (!parts.load) return [whole]
                   def queries = (load + [watts: watts]).collectEntries { name, promql -> [name, "avg${by()}(${nodes(promql)})"] }
                   // A server may refuse so large a query, which must not cost the whole its value.
                   try {
                     past ?= ask("(${tagged(queries)})[${240 * period}s:${period}s]")
                   } catch (IOException failed) {
                     past = [problem: "The past samples cannot be read: ${failed.message}"]
                   }
                   if (past.problem) return [whole] + ['idle', 'core'].collect { [metric: 'power.' + it, optional: true] + past }
                   def samples = new TreeMap()
                   past.result.findAll { it.metric[settings.clusterLabel] == rows[0].metric[settings.clusterLabel] }.each { row ->
                     row.values.each { point -> samples.get(point[0] as long, [:])[row.metric.qonnect_part] = number([value: point]) }
                   }
                   def found = split(samples.values().toList())
                   [whole] + ['idle', 'core'].collect {
                     [metric: 'power.' + it, optional: true] + (found[it] == null ? [withdrawn: true] : whole.problem ? whole : [value: found[it].round(3)])
                   }
                 }]
              }
              def usage = series('kepler_node_cpu_usage_ratio'), perNode = 'on ' + labels('instance')
              def coresAtWork = "max${by('instance')}($usage) * $perNode count${by('instance')}(${series('kepler_node_cpu_info')})"
              // Kepler's zones overlap, so they must not be summed.
              def cpu = { String part -> series("kepler_node_cpu_$part", 'zone="package"') }
              def joules = { String... matchers -> "rate(${series('kepler_node_platform_joules_total', *matchers)}[2m])" }

              // Returns the nodes whose prices stand for all of these: those without GPU and on demand, as far as there are any.
              def ordinary = { List nodes ->
                def alike = nodes.groupBy { (it.gpus > 0 || it.gpus == null && it.type ==~ /(?i)([gp]\d\w*\.|inf\d|trn\d|[ag]\d\w*-|standard_n).*/ ? 2 : 0) + (it.spot ? 1 : 0) }
                    .min { it.key }.value
                // Without node_gpu_count, only its price gives a GPU node away.
                def median = alike*.node.sort()[(alike.size() - 1).intdiv(2)]
                alike.findAll { it.gpus != null || it.node <= 4 * median && 4 * it.node >= median }
              }
              def prices = { List nodes ->
                def unpriced = nodes.findAll { !(it.node > 0) }
                if (unpriced) return [[problem: "OpenCost has no price for ${unpriced.size()} of the nodes, such as ${unpriced[0].name}."]]
                def usual = ordinary(nodes), withGpu = nodes.findAll { it.gpus > 0 && it.gpu > 0 }
                def price = { String part, List priced -> [metric: 'cost.' + part, optional: true, value: mean(priced*.get(part)).round(9)] }
                [[value: mean(usual*.node).round(9)]] + (usual.every { it.core > 0 && it.memory != null } ? [price('core', usual), price('memory', usual)] : []) +
                    (withGpu ? [price('gpu', ordinary(withGpu))] : [])
              }
              def opencost = {
                def ofNodes = { name -> "max${by('node', 'exported_node', 'instance', 'instance_type')}(${series(name)})" }
                [metric: 'cost.node', unit: settings.unit ?: 'USD/h', query: ofNodes('node_total_hourly_cost'),
                 parts: [core: 'node_cpu_hourly_cost', memory: 'node_ram_hourly_cost', gpu: 'node_gpu_hourly_cost', gpus: 'node_gpu_count',
                         spot: 'kubecost_node_is_spot', exists: 'kube_node_status_capacity_cpu_cores'].collectEntries { [it.key, ofNodes(it.value)] },
                 read: { rows, parts ->
                   def byName = [:]
                   (parts + [node: rows]).each { part, found ->
                     found.each { row ->
                       def name = row.metric.exported_node ?: row.metric.node ?: row.metric.instance
                       byName.get(name, [name: name]).putAll([(part): number(row), type: row.metric.instance_type].findAll { it.value != null })
                     }
                   }
                   def nodes = byName.values().toList()
                   // Without kubecost_node_is_spot, the dearest node of a type has its price on demand.
                   nodes.findAll { it.type && it.spot == null && it.node > 0 }.groupBy { [it.type, it.gpus] }.each { type, same ->
                     def dearest = same.max { it.node }.subMap('node', 'core', 'memory', 'gpu')
                     same*.putAll(dearest)
                   }
                   def kinds = nodes.findAll { it.type }.groupBy { node ->
                     ['node.kubernetes.io/instance-type': node.type] + (node.spot == null ? [:] : ['qonnect.io/capacity-type': node.spot ? 'spot' : 'on-demand'])
                   }
                   prices(nodes) + kinds.collectMany { kind, same -> prices(same).collect { it + [nodes: kind, optional: true] } }
                 }]
              }

              def component = settings.component?.split('/')
              def workload = settings.workload ?: component?.getAt(2)
              def called = ["destination_workload_namespace=\"${component?.getAt(0)}\"", "destination_workload=\"$workload\""]
              def known = settings.clusterLabel ? "${settings.clusterLabel}!=\"unknown\"" : null
              def rate = { String name, List matchers -> "rate(${series(name, *matchers)}[2m])" }
              // In ambient mode a waypoint reports instead of the sidecar. Several proxies report one call, so only one of them counts.
              def reporters = ['destination', 'waypoint']
              def p95 = { reporter ->
                "histogram_quantile(0.95, sum${by('le')}(${rate('istio_request_duration_milliseconds_bucket', [*called, "reporter=\"$reporter\""])}))"
              }
              def errors = {
                // Without a healthy endpoint, the caller knows only the Service.
                def service = ['destination_workload="unknown"', "destination_service_namespace=\"${component[0]}\"", "destination_service_name=~\"$workload|${component[2]}\""]
                def calls = [called, service].collect { rate('istio_requests_total', [*it, known]) }.join(' or ')
                [metric: 'service.errors', unit: 'ratio', query: "sum${by('reporter', 'response_code', 'grpc_response_status', 'response_flags')}($calls)",
                 read: { rows, parts ->
                   // Envoy sets these flags on a call that the pod's proxy did not answer, which therefore only the caller reports.
                   def (lost, answered) = rows.findAll(number).split {
                     it.metric.reporter != 'destination' && it.metric.response_flags ==~ /(.*,)?(UF|UH|UO|UC|NR|NC|DF)(,.*)?/
                   }
                   def served = reporters.findResult { reporter -> answered.findAll { it.metric.reporter == reporter } ?: null } ?: []
                   // The statuses of gRPC that blame the server: unknown, deadline exceeded, unimplemented, internal, unavailable, data loss.
                   def failed = served.findAll { it.metric.response_code ==~ /5..|0/ || it.metric.grpc_response_status ==~ /2|4|12|13|14|15/ }
                   served || !answered ? [lost || served ? [value: (lost + failed).sum(0d, number) / (lost + served).sum(0d, number)] : [problem: 'The component gets no calls, so it has no error rate.']]
                       : [[problem: 'Only callers report these calls. Check that the component has a sidecar or a waypoint.']]
                 }]
              }
              def traffic = {
                def caller = ["source_workload_namespace=\"${component[0]}\"", "source_workload=\"$workload\"", 'destination_service_name=~"[-a-z0-9]{1,63}"',
                              'destination_service_name!="unknown"', known]
                def counters = [istio_request_bytes_sum: 'requests', istio_tcp_received_bytes_total: 'requests',
                                istio_response_bytes_sum: 'responses', istio_tcp_sent_bytes_total: 'responses']
                def bytes = tagged(counters.collectEntries { [it.key, rate(it.key, caller)] }, 'qonnect_counter')
                // The metric names no real target. It carries only the problems that come before the first value.
                [metric: 'traffic.requests.unknown', unit: 'B/s', query: "sum${by('reporter', 'destination_service_name', 'qonnect_counter')}($bytes)",
                 read: { rows, parts ->
                   rows.groupBy { it.metric.destination_service_name }.collectMany { target, all ->
                     def once = ['source', 'waypoint', 'destination'].findResult { reporter -> all.findAll { it.metric.reporter == reporter } ?: null }
                     (once ?: []).groupBy { counters[it.metric.qonnect_counter] }.collect { direction, same ->
                       [metric: 'traffic.' + direction + '.' + target, optional: true, value: same.sum(number).round(3)]
                     }
                   }
                 }]
              }

              def presets = [
                'kepler': {
                  power(cpu('watts'), cpu('watts'), [cores: coresAtWork, idle: cpu('idle_watts'), active: cpu('active_watts'),
                                                     proportional: "sum${by('instance')}(${cpu('watts')}) * $perNode max${by('instance')}($usage)"])
                },
                'kepler-platform': { power(series('kepler_platform_watts'), series('kepler_platform_watts'), [cores: coresAtWork]) },
                'kepler-joules': {
                  power(series('kepler_node_platform_joules_total'), joules(), [idle: joules('mode="idle"'), active: joules('mode="dynamic"'),
                      cores: "rate(${series('kepler_container_bpf_cpu_time_ms_total')}[2m]) / 1000"])
                },
                'scaphandre': { power(series('scaph_host_power_microwatts'), series('scaph_host_power_microwatts') + ' / 1e6', [:]) },
                'opencost': opencost,
                'istio-p95': { [metric: 'service.latency.p95', unit: 'ms', query: reporters.collect(p95).join(' or ')] },
                'istio-errors': errors,
                'istio-traffic': traffic]
              def source = presets[settings.preset]?.call() ?: settings.subMap('metric', 'unit', 'query')
              def identity = { row -> row.metric.findAll { it.key != '__name__' } }

              [metric: source.metric, unit: source.unit, poll: {
                if (!source.query || !source.metric) tools.fail('Set either preset, or query and metric.')
                def data = ask(source.parts ? "${source.query} or ${tagged(source.parts)}" : source.query)
                if (data.resultType != 'vector' && data.resultType != 'scalar') {
                  tools.fail("The query returns a ${data.resultType}; it must return an instant vector or a scalar.")
                }
                def all = data.resultType == 'scalar' ? [[metric: [:], value: data.result]] : data.result
                def (extra, rows) = all.split { it.metric.qonnect_part }
                if (!rows) tools.fail('The query returned no series. Check that its targets are up.')
                // A result has the time of the query, however old its sample is.
                def ages = data.resultType == 'scalar' ? [:] : ask("timestamp(${source.query}\n)").result.collectEntries {
                  [(identity(it)): it.value[0] - new BigDecimal(it.value[1])]
                }
                def extraByCluster = extra.groupBy({ it.metric[settings.clusterLabel] }, { it.metric.qonnect_part })
                rows.groupBy { row ->
                  def subject = tools.subject()
                  [cluster: settings.clusterLabel, component: settings.componentLabel].findAll { it.value }.each { field, label ->
                    subject[field] = row.metric[label] ?: tools.fail("A series lacks the label $label. Keep it with by ($label), or filter the series.")
                  }
                  subject
                }.collectMany { subject, same ->
                  def readings = same.any { ages[identity(it)] > tools.seconds(settings.maxAge) } ? [[problem: "The last sample is older than maxAge, ${settings.maxAge}."]]
                      : source.read ? source.read(same, extraByCluster[same[0].metric[settings.clusterLabel]] ?: [:]) : [single(same)]
                  readings.collect { subject + it + (it.value == null ? [:] : [validFor: 3 * period + 's']) }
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
