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
