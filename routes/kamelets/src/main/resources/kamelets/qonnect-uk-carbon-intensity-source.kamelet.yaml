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
