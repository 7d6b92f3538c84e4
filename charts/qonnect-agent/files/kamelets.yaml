# Generated from routes/kamelets by GeneratedFilesTest.
apiVersion: camel.apache.org/v1
kind: Kamelet
metadata:
  name: qonnect-application-sink
  labels:
    camel.apache.org/kamelet.type: sink
  annotations:
    camel.apache.org/provider: QONNECT
    camel.apache.org/kamelet.group: QONNECT
    camel.apache.org/kamelet.support.level: Preview
spec:
  definition:
    title: "QONNECT: publish an application"
    description: Publishes the body, an Application as YAML or JSON. The result is reported as an event; see qonnect-events-source.
    type: object
    required: [bootstrapServers]
    properties:
      bootstrapServers:
        title: Kafka
        description: HOST:PORT of the federation's Kafka, or several, separated by commas.
        type: string
      securityProtocol:
        title: Security protocol
        description: PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL.
        type: string
        default: PLAINTEXT
      saslMechanism:
        title: SASL mechanism
        description: For example SCRAM-SHA-512, if Kafka requires credentials.
        type: string
      saslJaasConfig:
        title: SASL credentials
        description: Value of the Kafka client setting sasl.jaas.config.
        type: string
        format: password
  types:
    in:
      mediaType: application/yaml
  dependencies:
  - camel:kafka
  - camel:kamelet
  template:
    from:
      uri: kamelet:source
      steps:
      # message headers must not override the topic or the key
      - removeHeaders:
          pattern: "(kafka\\.|CamelKafka).*"
      - to:
          uri: kafka:qonnect.specs.v1
          parameters:
            brokers: "{{bootstrapServers}}"
            securityProtocol: "{{securityProtocol}}"
            saslMechanism: "{{?saslMechanism}}"
            saslJaasConfig: "{{?saslJaasConfig}}"
---
apiVersion: camel.apache.org/v1
kind: Kamelet
metadata:
  name: qonnect-csv-source
  labels:
    camel.apache.org/kamelet.type: source
  annotations:
    camel.apache.org/provider: QONNECT
    camel.apache.org/kamelet.group: QONNECT
    camel.apache.org/kamelet.support.level: Preview
spec:
  definition:
    title: "QONNECT: a calendar from a CSV file"
    description: Emits the rows of a file with the columns time,value or time,zone,value. Each value holds until the next row of its zone. QONNECT's process signals also reads every file that backtest reads.
    type: object
    required: [source, file, metric]
    properties:
      source:
        title: Name
        description: Name of the source in readings, a DNS label.
        type: string
      file:
        title: File
        description: The file, which is read again at every poll.
        type: string
      metric:
        title: Metric
        description: The metric of the readings, such as energy.price.
        type: string
      unit:
        title: Unit
        description: The unit of the values, such as EUR/MWh.
        type: string
      kind:
        title: Kind of carbon intensity
        description: What the values of carbon.intensity count.
        type: string
        enum: [life-cycle, direct, marginal]
      zone:
        title: Zone
        description: Takes only the rows of this zone.
        type: string
      zoneLabel:
        title: Zone label
        description: The label of clusters that has their zone, such as region. Without it, cluster and selector, zones are names of clusters.
        type: string
      timeZone:
        title: Time zone
        description: The time zone of times without an offset, such as Europe/Berlin.
        type: string
      column:
        title: Column of values
        description: The column of values, if the file has several that are not zones. Only in QONNECT's process signals.
        type: string
      zoneColumn:
        title: Column of zones
        description: The column of zones, if it is not detected. Only in QONNECT's process signals.
        type: string
      where:
        title: Rows
        description: "Takes only the rows with these values, such as LMP_TYPE=LMP,MARKET=DAM. Only in QONNECT's process signals."
        type: string
        pattern: "[^=,]+=[^,]*(,[^=,]+=[^,]*)*"
      medianOf:
        title: Median of
        description: Replaces a zone's rows in each period, such as 1h or 1d, by their median. Only in QONNECT's process signals.
        type: string
        pattern: "[1-9][0-9]{0,2}[smh]|[1-7]d"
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
        default: 5m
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
            import java.time.DateTimeException
            import java.time.LocalDateTime
            import java.time.OffsetDateTime
            import java.time.ZoneId

            return { settings, tools ->
              def second = { String text, Long previous ->
                if (text ==~ /\d{1,11}/) return text as long
                def iso = text.replaceFirst(' ', 'T')
                if (iso =~ /T.*[Z+-]/) return OffsetDateTime.parse(iso).toEpochSecond()
                def local = LocalDateTime.parse(iso.contains('T') ? iso : iso + 'T00:00')
                if (!settings.timeZone) tools.fail("The time $text has no offset. Add one, or set timeZone.")
                def time = local.atZone(ZoneId.of(settings.timeZone))
                // When clocks go back, an hour comes twice.
                (previous != null && time.toEpochSecond() <= previous ? time.withLaterOffsetAtOverlap() : time).toEpochSecond()
              }
              // Camel K has none of QONNECT's classes. There, this reads the plain columns.
              def readPlain = {
                def unknown = ['column', 'zoneColumn', 'where', 'medianOf'].find { settings[it] }
                if (unknown) tools.fail("The setting $unknown works only in QONNECT's process signals.")
                def lines = tools.read(settings.file).readLines()
                // Spreadsheets that write a decimal comma separate by semicolons or tabs.
                def separator = [';', '\t'].find { lines[0]?.contains(it) } ?: ','
                def cells = { String line -> line.split(separator + '(?=[^"]*+(?:"[^"]*+"[^"]*+)*+$)', -1).collect { it.strip().replaceAll('^"|"$', '') } }
                def columns = cells(lines[0] ?: '')*.toLowerCase(Locale.ROOT)
                if (columns.toSorted() != ['time', 'value'] && columns.toSorted() != ['time', 'value', 'zone']) {
                  tools.fail("The first line of ${settings.file} must be time,value or time,zone,value.")
                }
                def zones = [:]
                lines.eachWithIndex { line, index ->
                  def parts = cells(line)
                  if (index == 0 || !parts.any()) return
                  def refuse = { what -> tools.fail("Line ${index + 1} of ${settings.file} $what.") }
                  if (parts.size() != columns.size()) refuse("has ${parts.size()} columns instead of ${columns.size()}")
                  def row = [columns, parts].transpose().collectEntries()
                  if (settings.zone && row.zone != settings.zone) return
                  def number = separator == ',' ? row.value : row.value.replace(',', '.')
                  if (number && !number.isBigDecimal()) refuse("has the value ${row.value}, which is no number")
                  def points = zones.computeIfAbsent(row.zone) { [] }
                  try {
                    points << [second(row.time, points ? points.last()[0] : null), number ? new BigDecimal(number) : null]
                  } catch (DateTimeException wrong) {
                    refuse("has no time such as 2026-05-04T10:00:00Z: ${wrong.message}")
                  }
                }
                if (!zones) tools.fail("${settings.file} has no rows${settings.zone ? ' of the zone ' + settings.zone : ''}.")
                zones.collectEntries { zone, points -> [zone, tools.intervals(points)] }
              }
              def loader = camelContext.registry.lookupByName('qonnectCsvLoader')
              [metric: settings.metric, unit: settings.unit, poll: {
                def zones = loader ? loader.load(settings.source, settings.file, settings) : readPlain()
                if (tools.subject() && zones.size() > 1) tools.fail("${settings.file} has ${zones.size()} zones. Choose one with zone, or set zoneLabel.")
                zones.collect { zone, intervals ->
                  if (!tools.subject() && !zone) tools.fail("${settings.file} has rows without a zone. Set cluster or selector.")
                  (tools.subject() ?: settings.zoneLabel ? [selector: [(settings.zoneLabel): zone]] : [cluster: zone]) + [values: intervals]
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
---
apiVersion: camel.apache.org/v1
kind: Kamelet
metadata:
  name: qonnect-electricity-maps-source
  labels:
    camel.apache.org/kamelet.type: source
  annotations:
    camel.apache.org/provider: QONNECT
    camel.apache.org/kamelet.group: QONNECT
    camel.apache.org/kamelet.support.level: Preview
spec:
  definition:
    title: "QONNECT: carbon intensity from Electricity Maps"
    description: Emits the latest carbon intensity of a zone or of cloud regions, or its forecast.
    type: object
    required: [source, keyFile]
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
        default: https://api.electricitymaps.com/v4
      zone:
        title: Zone
        description: The zone, such as DE or US-CAL-CISO.
        type: string
      dataCenters:
        title: Data centers
        description: "Instead of zone: cloud regions, such as aws/eu-central-1,gcp/europe-north1; a provider for all its regions; or all."
        type: string
        pattern: '^(all|(aws|gcp|azure)(/[-a-z0-9]+)?( *, *(aws|gcp|azure)(/[-a-z0-9]+)?){0,199})$'
      emissionFactorType:
        title: Emission factor type
        description: Whether the values count the whole life cycle of power plants, as they do by default, or only what they burn.
        type: string
        enum: [lifecycle, direct]
      keyFile:
        title: Key file
        description: A file with the API key.
        type: string
      forecast:
        title: Forecast
        description: Whether to read the forecast instead of the latest value. Free keys have none.
        type: boolean
        default: false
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
        default: 15m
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
            import java.time.OffsetDateTime

            return { settings, tools ->
              def second = { point -> OffsetDateTime.parse(point.datetime).toEpochSecond() }
              def get = { String path, Map query, Class shape -> tools.get(path, query.findAll { it.value }, ['auth-token': tools.key()], shape) }
              def intensity = { Map area ->
                def forecast = settings.forecast == 'true'
                def reply = get('/carbon-intensity/' + (forecast ? 'forecast' : 'latest'), area + [emissionFactorType: settings.emissionFactorType], Map)
                // For an area that it does not know, the service answers with the zone of the caller.
                if (area.zone && !area.zone.equalsIgnoreCase(reply.zone)) tools.fail("The reply is for the zone ${reply.zone}, not ${area.zone}. Check the zone.")
                def type = reply.emissionFactorType ?: settings.emissionFactorType ?: 'lifecycle'
                def kind = [lifecycle: 'life-cycle', direct: 'direct'][type]
                if (!kind || type != (settings.emissionFactorType ?: type)) tools.fail("The reply has values of the type $type, which were not asked for. Check emissionFactorType.")
                if (forecast) return [kind: kind, values: tools.steps(reply.forecast.collect { [second(it), it.carbonIntensity] })]
                if (reply.carbonIntensity == null) tools.fail("The service has no value for the zone ${reply.zone}.")
                // Values are hourly, and may come two hours late.
                def remaining = second(reply) + 3 * 3600 - tools.now
                if (remaining <= 0) tools.fail("The latest value is that of ${reply.datetime}, which is too old.")
                [kind: kind, value: reply.carbonIntensity, validFor: remaining + 's']
              }
              // No two of the providers give a region the same name, so the region alone selects the clusters.
              def inRegion = { String region -> [selector: (tools.subject().selector ?: [:]) + [region: region]] }
              def dataCenters = {
                def (regions, providers) = (settings.dataCenters == 'all' ? 'aws,gcp,azure' : settings.dataCenters).tokenize(', ').unique().split { it.contains('/') }
                def named = regions*.tokenize('/').collect { provider, region ->
                  inRegion(region) + tools.attempt { intensity([dataCenterProvider: provider, dataCenterRegion: region, disableCallerLookup: 'true']) }
                }
                def listed = providers ? get('/data-centers', [:], List).findAll { it.provider in providers && it.region && it.zoneKey } : []
                if (providers && !listed) tools.fail("The service lists no data center of ${providers.join(', ')}. Name the regions, as in aws/eu-central-1.")
                named + listed.findAll { !(it.provider + '/' + it.region in regions) }.groupBy { it.zoneKey }.collectMany { zone, centers ->
                  def result = tools.attempt { intensity([zone: zone]) }
                  centers.collect { inRegion(it.region) + result + [optional: true] }
                }
              }
              [metric: 'carbon.intensity', unit: 'gCO2eq/kWh', poll: {
                if (!settings.zone == !settings.dataCenters) tools.fail('Set either zone or dataCenters.')
                settings.zone ? [tools.subject() + intensity([zone: settings.zone])] : dataCenters()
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
---
apiVersion: camel.apache.org/v1
kind: Kamelet
metadata:
  name: qonnect-energy-charts-source
  labels:
    camel.apache.org/kamelet.type: source
  annotations:
    camel.apache.org/provider: QONNECT
    camel.apache.org/kamelet.group: QONNECT
    camel.apache.org/kamelet.support.level: Preview
spec:
  definition:
    title: "QONNECT: electricity prices from Energy-Charts"
    description: Emits the day-ahead prices of a bidding zone for the past week, today and tomorrow, as a calendar.
    type: object
    required: [source, zone]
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
        default: https://api.energy-charts.info
      zone:
        title: Bidding zone
        description: The bidding zone, such as DE-LU or FR.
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
        default: 1h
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
            import java.time.LocalDate
            import java.time.ZoneId

            return { settings, tools ->
              // The service allows two requests a minute, whatever their zones.
              [metric: 'energy.price', unit: 'EUR/MWh', pause: 31, poll: {
                def today = LocalDate.now(ZoneId.of('Europe/Berlin'))
                def reply = tools.get('/price', [bzn: settings.zone, start: today.minusDays(7), end: today.plusDays(1)], [:])
                if (reply.unix_seconds.size() != reply.price.size()) tools.fail('The reply has different numbers of times and prices.')
                [tools.subject() + [unit: reply.unit?.replace(' ', '') ?: 'EUR/MWh', values: tools.steps([reply.unix_seconds, reply.price].transpose())]]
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
---
apiVersion: camel.apache.org/v1
kind: Kamelet
metadata:
  name: qonnect-events-source
  labels:
    camel.apache.org/kamelet.type: source
  annotations:
    camel.apache.org/provider: QONNECT
    camel.apache.org/kamelet.group: QONNECT
    camel.apache.org/kamelet.support.level: Preview
spec:
  definition:
    title: "QONNECT: events"
    description: Each event as JSON, with at, severity, reason, source, application, component, cluster and message.
    type: object
    required: [bootstrapServers, group]
    properties:
      bootstrapServers:
        title: Kafka
        description: HOST:PORT of the federation's Kafka, or several, separated by commas.
        type: string
      group:
        title: Group
        description: Name of the consumer group. Consumers in the same group share the records, and continue where the last one stopped.
        type: string
      begin:
        title: Begin
        description: Where a new group starts to read, latest or earliest.
        type: string
        default: latest
      severity:
        title: Severity
        description: Warning selects only events that may require action.
        type: string
        default: ""
      reason:
        title: Reason
        description: Selects only events whose reason begins with this text, such as MoveStarted.
        type: string
        default: ""
      securityProtocol:
        title: Security protocol
        description: PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL.
        type: string
        default: PLAINTEXT
      saslMechanism:
        title: SASL mechanism
        description: For example SCRAM-SHA-512, if Kafka requires credentials.
        type: string
      saslJaasConfig:
        title: SASL credentials
        description: Value of the Kafka client setting sasl.jaas.config.
        type: string
        format: password
  types:
    out:
      mediaType: application/json
  dependencies:
  - camel:kafka
  - camel:kamelet
  template:
    from:
      uri: kafka:qonnect.events.v1
      parameters:
        brokers: "{{bootstrapServers}}"
        groupId: "{{group}}"
        autoOffsetReset: "{{begin}}"
        securityProtocol: "{{securityProtocol}}"
        saslMechanism: "{{?saslMechanism}}"
        saslJaasConfig: "{{?saslJaasConfig}}"
      steps:
      - filter:
          simple: "${body} contains '\"severity\":\"{{severity}}' && ${body} contains '\"reason\":\"{{reason}}'"
          steps:
          - to: kamelet:sink
---
apiVersion: camel.apache.org/v1
kind: Kamelet
metadata:
  name: qonnect-placements-source
  labels:
    camel.apache.org/kamelet.type: source
  annotations:
    camel.apache.org/provider: QONNECT
    camel.apache.org/kamelet.group: QONNECT
    camel.apache.org/kamelet.support.level: Preview
spec:
  definition:
    title: "QONNECT: where components run"
    description: The copies of a component with cluster and state, sent at each change. The key, in the header kafka.KEY or CamelKafkaKey, is NAMESPACE/APPLICATION/COMPONENT; a null body means that no copy is left.
    type: object
    required: [bootstrapServers, group]
    properties:
      bootstrapServers:
        title: Kafka
        description: HOST:PORT of the federation's Kafka, or several, separated by commas.
        type: string
      group:
        title: Group
        description: Name of the consumer group. Consumers in the same group share the records, and continue where the last one stopped.
        type: string
      begin:
        title: Begin
        description: Where a new group starts to read, latest or earliest.
        type: string
        default: latest
      securityProtocol:
        title: Security protocol
        description: PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL.
        type: string
        default: PLAINTEXT
      saslMechanism:
        title: SASL mechanism
        description: For example SCRAM-SHA-512, if Kafka requires credentials.
        type: string
      saslJaasConfig:
        title: SASL credentials
        description: Value of the Kafka client setting sasl.jaas.config.
        type: string
        format: password
  types:
    out:
      mediaType: application/json
  dependencies:
  - camel:kafka
  - camel:kamelet
  template:
    from:
      uri: kafka:qonnect.placements.v1
      parameters:
        brokers: "{{bootstrapServers}}"
        groupId: "{{group}}"
        autoOffsetReset: "{{begin}}"
        securityProtocol: "{{securityProtocol}}"
        saslMechanism: "{{?saslMechanism}}"
        saslJaasConfig: "{{?saslJaasConfig}}"
      steps:
      - to: kamelet:sink
---
# The exchange property QonnectRoute names the route of the calling source. The body is a Groovy closure that takes the
# settings of that source and the tools below, and returns a map:
#   metric, unit   of the readings
#   kind           optional: of a carbon intensity, for the header qonnect-carbon-kind. Default: that of the readings, or the setting
#   pause          optional: seconds between two polls of one service, by all sources of this process
#   poll           a closure that returns readings, each a subject with value, values, problem or withdrawn. A reading may
#                  have its own metric and unit. One with optional: true is withdrawn when a later poll does not return it
# The result is a list of readings as JSON, empty if no poll is due. After it has delivered them, the source calls the
# exchange property QonnectDelivered; otherwise the poll is repeated soon.
apiVersion: camel.apache.org/v1
kind: Kamelet
metadata:
  name: qonnect-poll-action
  labels:
    camel.apache.org/kamelet.type: action
  annotations:
    camel.apache.org/provider: QONNECT
    camel.apache.org/kamelet.group: QONNECT
    camel.apache.org/kamelet.support.level: Preview
spec:
  definition:
    title: "QONNECT: poll a source"
    description: The part that all sources of readings share (schedule, retries, requests, keys and problems). It has no use of its own.
    type: object
  dependencies:
  - camel:groovy
  - camel:kamelet
  template:
    from:
      uri: kamelet:source
      steps:
      - setBody:
          groovy: |
            import java.security.KeyStore
            import java.security.cert.CertificateFactory
            import java.time.DateTimeException
            import java.time.Instant
            import java.time.ZonedDateTime
            import java.time.format.DateTimeFormatter
            import javax.net.ssl.SSLContext
            import javax.net.ssl.TrustManagerFactory
            import org.apache.camel.util.TimeUtils
            import org.apache.camel.util.json.DeserializationException
            import org.apache.camel.util.json.Jsoner
            import org.slf4j.LoggerFactory

            final MAX_BYTES = 4 << 20, MAX_INTERVALS = 700, TIMEOUT = 20_000, WEEK = 7 * 86_400

            def variable = { String name, initial ->
              synchronized (camelContext) {
                if (camelContext.getVariable(name) == null) camelContext.setVariable(name, initial)
                camelContext.getVariable(name)
              }
            }
            String route = exchange.getProperty('QonnectRoute')
            def state = variable("qonnect-source-$route", [due: 0L, failures: 0, subjects: [], pending: [] as Set, withdrawn: [] as Set, problems: []])
            long began = System.currentTimeMillis()
            if (began < state.due) return []

            // Settings are read as data. As placeholders they would become part of a script or a URI.
            def settings = camelContext.getRouteDefinition(route).templateParameters.collectEntries { [it.key, it.value?.toString()] }
            def service = variable("qonnect-service-${[settings.url, settings.keyFile].hashCode()}", [free: 0L])
            def secrets = []
            def mayPass = false // whether the failure may be gone at the next try
            def unreachable = false // whether further requests of this poll are in vain
            def tools = [now: began.intdiv(1000)]
            tools.fail = { text -> throw new IOException(text.toString()) }
            tools.seconds = { String span ->
              if (!(span ==~ /(\d{1,9}[dhms])+/)) tools.fail("$span is no span of time such as 30s or 1h30m.")
              Math.max(1L, TimeUtils.toMilliSeconds(span).intdiv(1000))
            }
            tools.encode = { text -> URLEncoder.encode(text.toString(), 'UTF-8') }
            tools.subject = {
              def labels = settings.selector == '*' ? [:] : settings.selector?.split(',')?.collectEntries {
                def pair = it.split('=', 2)
                if (pair.length < 2) tools.fail("The selector ${settings.selector} must be such as region=de. In plain Camel, write RAW(region=de).")
                [pair[0].strip(), pair[1].strip()]
              }
              [cluster: settings.cluster, selector: labels, component: settings.component].findAll { it.value != null }
            }
            def text = { InputStream stream, String what ->
              def bytes = new ByteArrayOutputStream(), buffer = new byte[8192]
              long deadline = System.currentTimeMillis() + TIMEOUT
              stream?.withCloseable {
                for (int count; (count = stream.read(buffer)) >= 0;) {
                  bytes.write(buffer, 0, count)
                  if (bytes.size() > MAX_BYTES) tools.fail("$what is larger than 4 MiB.")
                  if (System.currentTimeMillis() > deadline) throw new SocketTimeoutException('the reply is too slow')
                }
              }
              def all = bytes.toByteArray()
              // Windows tools write a byte order mark, some of them in UTF-16.
              new String(all, all.length > 1 && all[0] + all[1] == -3 ? 'UTF-16' : 'UTF-8').replaceFirst('^\uFEFF', '')
            }
            tools.read = { String file ->
              if (!new File(file).isFile() || !new File(file).canRead()) tools.fail("The file $file is missing or cannot be read.")
              text(new FileInputStream(file), file)
            }
            // The file is read at every poll, so that a new key needs no restart.
            tools.key = {
              def key = settings.keyFile ? tools.read(settings.keyFile).strip() : null
              if (key != null && !(key ==~ /[ -~]+/)) tools.fail("${settings.keyFile} must hold the key and nothing else, on one line.")
              secrets << key
              key
            }
            def trusting = { String file ->
              def store = KeyStore.getInstance(KeyStore.defaultType).tap { load(null, null) }
              CertificateFactory.getInstance('X.509').generateCertificates(new ByteArrayInputStream(tools.read(file).bytes))
                  .eachWithIndex { certificate, index -> store.setCertificateEntry("ca$index", certificate) }
              def trust = TrustManagerFactory.getInstance(TrustManagerFactory.defaultAlgorithm).tap { init(store) }
              SSLContext.getInstance('TLS').tap { init(null, trust.trustManagers, null) }.socketFactory
            }
            def json = { String content ->
              try { Jsoner.deserialize(content) } catch (DeserializationException notJson) { content }
            }
            def retryAt = { String after ->
              if (after ==~ /\d{1,9}/) return System.currentTimeMillis() + 1000L * (after as long)
              try { ZonedDateTime.parse(after, DateTimeFormatter.RFC_1123_DATE_TIME).toEpochSecond() * 1000 } catch (DateTimeException noDate) { 0L }
            }
            tools.get = { path, Map query, Map headers, Class shape = Map ->
              def pairs = query.collect { "${it.key}=${tools.encode(it.value)}" }.join('&')
              def url = URI.create(settings.url.replaceFirst('/+$', '') + path + (pairs ? "?$pairs" : '')).toURL()
              def request = url.openConnection() as HttpURLConnection
              // A redirect would take the key to another host.
              request.tap { instanceFollowRedirects = false; connectTimeout = 5000; readTimeout = TIMEOUT }
              if (settings.caFile && url.protocol == 'https') request.setSSLSocketFactory(trusting(settings.caFile))
              (headers + [Accept: 'application/json', 'User-Agent': 'qonnect']).each { if (it.value) request.setRequestProperty(it.key, it.value.toString()) }
              secrets << headers.Authorization?.toString()?.takeAfter(' ')
              int status
              def reply
              try {
                status = request.responseCode
                reply = json(text(status < 400 ? request.inputStream : request.errorStream, 'The reply'))
              } catch (IOException failed) {
                mayPass = unreachable = true
                request.disconnect()
                tools.fail("The request to ${url.host}${url.port < 0 ? '' : ':' + url.port} failed: ${failed.message} (${failed.class.simpleName})")
              }
              if (status == 200) return shape.isInstance(reply) ? reply : tools.fail("The reply is empty or no JSON ${shape == Map ? 'object' : 'list'}. Check url.")
              mayPass |= status >= 500 || status == 429 || status == 408
              unreachable = status == 429 || request.getHeaderField('Retry-After')
              request.getHeaderField('Retry-After')?.with { after ->
                synchronized (service) { service.free = Math.max(service.free, Math.min(retryAt(after.strip()), began + 86_400_000L)) }
              }
              def said = reply instanceof Map ? [reply.error instanceof Map ? reply.error.message : reply.error, reply.message, reply.detail].find() : reply
              def meaning = [204: 'the service has no data', 401: 'the key is refused', 403: 'access is denied', 404: 'the service has no such data',
                             429: 'too many requests'][status] ?: (status.intdiv(100) == 3 ? 'redirects are not followed; change url' : null)
              tools.fail(["HTTP $status", meaning, said].findAll().join(': '))
            }
            // Runs one of several requests of a poll. Its failure becomes a problem, unless the others would fail too.
            tools.attempt = { Closure request ->
              try { request() } catch (IOException failed) { if (unreachable) throw failed else [problem: failed.message] }
            }
            // Turns pairs of Unix time and value into intervals. The last one is as long as the one before it, or an hour.
            tools.intervals = { List points ->
              def sorted = points.collect { [it[0] as long, it[1]] }.sort { it[0] }
              sorted.withIndex().collect { point, i ->
                long until = i + 1 < sorted.size() ? sorted[i + 1][0] : point[0] + (i > 0 ? point[0] - sorted[i - 1][0] : 3600)
                if (until == point[0]) tools.fail("There are two values for ${Instant.ofEpochSecond(until)}.")
                [from: point[0], until: until, value: point[1]]
              }
            }
            // Turns the points of a market or forecast into intervals of at most an hour, and leaves a hole where times are missing.
            // A gap that is longer than the step before it is a new step only if it comes three times in a row.
            tools.steps = { List points ->
              def intervals = tools.intervals(points)
              def gaps = intervals.collect { it.until - it.from }
              long step = [3600L, *gaps.take(2)].min()
              intervals.withIndex().collect { interval, i ->
                if (gaps[i] < step || gaps[i] <= 3600 && gaps.drop(i).take(3) == [gaps[i]] * 3) step = gaps[i]
                interval + [until: interval.from + step]
              }
            }
            // Splits a calendar into readings that QONNECT accepts: near the present, and not too long.
            def parts = { Map reading ->
              if (reading.values == null) return [reading]
              def known = reading.values.findAll { it.value != null }
              def near = known.findAll { it.until > tools.now - WEEK && it.from < tools.now + WEEK }
              def problem = known.any { it.from <= tools.now && tools.now < it.until } ? null
                  : known ? "There is no value for now; values run from ${Instant.ofEpochSecond(known*.from.min())} to ${Instant.ofEpochSecond(known*.until.max())}."
                  : 'The source has no values.'
              (near ? near.collate(MAX_INTERVALS) : []).collect { reading + [values: it] } + (problem ? [reading.findAll { it.key != 'values' } + [problem: problem]] : [])
            }

            // A source without a valid period or selector fails here, once a minute and without a request.
            long due = state.due
            state.due = began + 60_000
            long period = tools.seconds(settings.period)
            def subject = tools.subject()
            def source = body(settings, tools)
            state.due = due
            synchronized (service) {
              if (began < service.free) return []
              service.free = began + 1000L * (source.pause ?: 0)
            }
            def about = { Map reading -> reading.subMap('cluster', 'selector', 'component', 'nodes', 'metric', 'optional') }
            def readings, withdrawals
            try {
              readings = source.poll().collectMany(parts)
              def returned = readings.collect(about).toSet()
              def (optional, required) = state.subjects.findAll { !returned.contains(it) }.split { it.optional }
              def lost = required.collect { it + [problem: 'The source no longer returns this value.'] }
              // Beside a problem, the other values of the same nodes lapse too, since withdrawing them would change the charge.
              def place = { it.subMap('cluster', 'selector', 'component', 'nodes') }
              def causes = (readings + lost).findAll { it.problem }.collectEntries { [(place(it)): it.problem] }
              readings += optional.collect { it + (causes[place(it)] ? [problem: causes[place(it)]] : [withdrawn: true]) }
              def subjects = readings.findAll { !it.withdrawn }.collect(about) as LinkedHashSet
              readings += lost
              // A withdrawal is sent until Kafka has taken it once.
              withdrawals = (state.pending + readings.findAll { it.withdrawn }.collect(about)).findAll { !subjects.contains(it) }.toSet()
              state.pending = withdrawals - state.withdrawn
              readings = readings.findAll { !it.withdrawn } + state.pending.collect { it + [withdrawn: true] }
              state.subjects = subjects
            } catch (Exception failed) {
              def problem = failed instanceof IOException ? failed.message : "The reply or a setting is not as expected: $failed"
              // Before the first value, a source that takes its clusters from the data concerns all of them.
              def unknown = settings.componentLabel ? [:] : subject ?: [selector: [:]]
              readings = (state.subjects ?: [unknown]).collect { it + [problem: problem] }
              if (!state.subjects) state.pending << unknown
            }
            readings.findAll { it.problem }.each { reading ->
              reading.problem = secrets.findAll().inject(reading.problem.toString()) { said, secret -> said.replace(secret, '***') }
                  .replaceAll(/[\s\p{Cntrl}]+/, ' ').strip().take(300)
            }

            def log = LoggerFactory.getLogger('io.qonnect.source')
            def problems = readings.findResults { it.problem }.unique()
            (problems - state.problems).each { log.warn('A source has no value source={} problem={}', settings.source, it) }
            if (state.problems && !problems) log.info('A source has values again source={}', settings.source)
            state.problems = problems

            // Half a tick early, so that the next poll is not one tick late.
            def after = { long seconds -> state.due = began + 1000 * Math.min(seconds, period) - 500 }
            after(2L << Math.min(state.failures++, 16))
            if (!mayPass) exchange.setProperty('QonnectDelivered', {
              state.failures = 0
              if (withdrawals != null) state.putAll(withdrawn: withdrawals, pending: [] as Set)
              after(readings.any { it.problem && !it.optional } ? 300L : period)
            })
            // The kind goes into a header, because a Streams that does not know the field would refuse the reading.
            (source.kind ?: readings.findResult { it.kind } ?: settings.kind)?.with { exchange.message.setHeader('qonnect-carbon-kind', it) }
            readings.findAll { it.cluster || it.component || it.selector != null }.collect {
              Jsoner.serialize(([source: settings.source, metric: source.metric, unit: source.unit] + it).findAll { it.value != null && !(it.key in ['optional', 'kind']) })
            }
---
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
---
apiVersion: camel.apache.org/v1
kind: Kamelet
metadata:
  name: qonnect-reading-sink
  labels:
    camel.apache.org/kamelet.type: sink
  annotations:
    camel.apache.org/provider: QONNECT
    camel.apache.org/kamelet.group: QONNECT
    camel.apache.org/kamelet.support.level: Preview
spec:
  definition:
    title: "QONNECT: publish a reading"
    description: Publishes the body, a reading as JSON. A reading that is refused causes the event ReadingRefused.
    type: object
    required: [bootstrapServers]
    properties:
      bootstrapServers:
        title: Kafka
        description: HOST:PORT of the federation's Kafka, or several, separated by commas.
        type: string
      securityProtocol:
        title: Security protocol
        description: PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL.
        type: string
        default: PLAINTEXT
      saslMechanism:
        title: SASL mechanism
        description: For example SCRAM-SHA-512, if Kafka requires credentials.
        type: string
      saslJaasConfig:
        title: SASL credentials
        description: Value of the Kafka client setting sasl.jaas.config.
        type: string
        format: password
  types:
    in:
      mediaType: application/json
  dependencies:
  - camel:kafka
  - camel:kamelet
  template:
    from:
      uri: kamelet:source
      steps:
      # message headers must not override the topic or the key
      - removeHeaders:
          pattern: "(kafka\\.|CamelKafka).*"
      - to:
          uri: kafka:qonnect.readings.v1
          parameters:
            brokers: "{{bootstrapServers}}"
            securityProtocol: "{{securityProtocol}}"
            saslMechanism: "{{?saslMechanism}}"
            saslJaasConfig: "{{?saslJaasConfig}}"
---
apiVersion: camel.apache.org/v1
kind: Kamelet
metadata:
  name: qonnect-uk-carbon-intensity-source
  labels:
    camel.apache.org/kamelet.type: source
  annotations:
    camel.apache.org/provider: QONNECT
    camel.apache.org/kamelet.group: QONNECT
    camel.apache.org/kamelet.support.level: Preview
spec:
  definition:
    title: "QONNECT: carbon intensity in Great Britain"
    description: Emits the half-hourly forecast of Carbon Intensity for 48 hours, of Great Britain or one of its regions.
    type: object
    required: [source]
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
        default: https://api.carbonintensity.org.uk
      region:
        title: Region
        description: The number of a region, from 1 to 18.
        type: integer
        minimum: "1"
        maximum: "18"
      postcode:
        title: Postcode
        description: The outward part of a postcode, such as RG10, instead of region.
        type: string
        pattern: '^[A-Za-z]{1,2}[0-9][A-Za-z0-9]?$'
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
        default: 30m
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
            import java.time.Instant
            import java.time.OffsetDateTime
            import java.time.ZoneOffset

            return { settings, tools ->
              def second = { String time -> OffsetDateTime.parse(time).toEpochSecond() }
              [metric: 'carbon.intensity', unit: 'gCO2eq/kWh', kind: 'direct', poll: {
                if ('' in [settings.region, settings.postcode]) tools.fail('region or postcode is empty. Give it a value, or remove it for national values.')
                def minute = Instant.ofEpochSecond(tools.now - tools.now % 60).atOffset(ZoneOffset.UTC)
                def area = settings.region ? "/regionid/${tools.encode(settings.region)}" : settings.postcode ? "/postcode/${tools.encode(settings.postcode)}" : ''
                def reply = tools.get("${area ? '/regional' : ''}/intensity/$minute/fw48h$area", [:], [:])
                if (reply.error) tools.fail("The service answered with an error: ${reply.error.message}")
                // The documents show a region in a list; the service sends it without one.
                def periods = area ? [reply.data].flatten()[0]?.data : reply.data
                def values = periods.collect {
                  [from: second(it.from), until: second(it.to), value: it.intensity.actual == null ? it.intensity.forecast : it.intensity.actual]
                }
                [tools.subject() + [values: values]]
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
