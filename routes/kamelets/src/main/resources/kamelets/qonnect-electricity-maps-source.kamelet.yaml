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
