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
