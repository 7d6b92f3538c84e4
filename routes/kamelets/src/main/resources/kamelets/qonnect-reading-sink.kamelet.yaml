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
