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
