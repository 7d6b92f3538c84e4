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
