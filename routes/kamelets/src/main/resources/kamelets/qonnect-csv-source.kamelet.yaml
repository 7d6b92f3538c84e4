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
