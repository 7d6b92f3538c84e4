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
    description: Emits the latest carbon intensity of a zone, or its forecast.
    type: object
    required: [source, zone, keyFile]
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
              [metric: 'carbon.intensity', unit: 'gCO2eq/kWh', poll: {
                def forecast = settings.forecast == 'true'
                def reply = tools.get('/carbon-intensity/' + (forecast ? 'forecast' : 'latest'), [zone: settings.zone], ['auth-token': tools.key()])
                // For an area that it does not know, the service answers with the zone of the caller.
                if (!settings.zone.equalsIgnoreCase(reply.zone)) tools.fail("The reply is for the zone ${reply.zone}, not ${settings.zone}. Check the zone.")
                if (forecast) return [tools.subject() + [values: tools.intervals(reply.forecast.collect { [second(it), it.carbonIntensity] })]]
                if (reply.carbonIntensity == null) tools.fail("The service has no value for the zone ${settings.zone}.")
                // Values are hourly, and may come two hours late.
                def remaining = second(reply) + 3 * 3600 - tools.now
                if (remaining <= 0) tools.fail("The latest value is that of ${reply.datetime}, which is too old.")
                [tools.subject() + [value: reply.carbonIntensity, validFor: remaining + 's']]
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
                [tools.subject() + [unit: reply.unit?.replace(' ', '') ?: 'EUR/MWh', values: tools.intervals([reply.unix_seconds, reply.price].transpose())]]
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
#   pause          optional: seconds between two polls of one service, by all sources of this process
#   poll           a closure that returns readings, each a subject with value, values or problem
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
            def state = variable("qonnect-source-$route", [due: 0L, failures: 0, subjects: [], problems: []])
            long began = System.currentTimeMillis()
            if (began < state.due) return []

            // Settings are read as data. As placeholders they would become part of a script or a URI.
            def settings = camelContext.getRouteDefinition(route).templateParameters.collectEntries { [it.key, it.value?.toString()] }
            def service = variable("qonnect-service-${[settings.url, settings.keyFile].hashCode()}", [free: 0L])
            def secrets = []
            def mayPass = false // whether the failure may be gone at the next try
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
            tools.get = { path, Map query, Map headers ->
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
                mayPass = true
                request.disconnect()
                tools.fail("The request to ${url.host}${url.port < 0 ? '' : ':' + url.port} failed: ${failed.message} (${failed.class.simpleName})")
              }
              if (status == 200) return reply instanceof Map ? reply : tools.fail('The reply is empty or no JSON object. Check url.')
              mayPass = status >= 500 || status == 429 || status == 408
              request.getHeaderField('Retry-After')?.with { after ->
                synchronized (service) { service.free = Math.max(service.free, Math.min(retryAt(after.strip()), began + 86_400_000L)) }
              }
              def said = reply instanceof Map ? [reply.error instanceof Map ? reply.error.message : reply.error, reply.message, reply.detail].find() : reply
              def meaning = [204: 'the service has no data', 401: 'the key is refused', 403: 'access is denied', 404: 'the service has no such data',
                             429: 'too many requests'][status] ?: (status.intdiv(100) == 3 ? 'redirects are not followed; change url' : null)
              tools.fail(["HTTP $status", meaning, said].findAll().join(': '))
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
            def about = { Map reading -> reading.subMap('cluster', 'selector', 'component') }
            def readings
            try {
              readings = source.poll().collectMany(parts)
              def subjects = readings.collect(about).unique()
              readings += (state.subjects - subjects).collect { it + [problem: 'The source no longer returns this value.'] }
              state.subjects = subjects
            } catch (Exception failed) {
              def problem = failed instanceof IOException ? failed.message : "The reply or a setting is not as expected: $failed"
              // Before the first value, a source that takes its clusters from the data concerns all of them.
              def unknown = settings.componentLabel ? [:] : subject ?: [selector: [:]]
              readings = (state.subjects ?: [unknown]).collect { it + [problem: problem] }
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
            if (!mayPass) exchange.setProperty('QonnectDelivered', { state.failures = 0; after(problems ? 300L : period) })
            readings.findAll(about).collect {
              Jsoner.serialize(([source: settings.source, metric: source.metric, unit: source.unit] + it).findAll { it.value != null })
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
              [metric: 'carbon.intensity', unit: 'gCO2eq/kWh', poll: {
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
