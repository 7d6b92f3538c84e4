# A sensor at the edge writes readings to Kafka. A filter close to that Kafka passes the hot ones on.
apiVersion: qonnect.io/v1alpha1
kind: Application
metadata: {name: sensors}
spec:
  components:
  - name: sensor
    tier: edge
    manifests:
    - apiVersion: camel.apache.org/v1
      kind: Integration
      metadata: {name: sensor}
      spec:
        replicas: 1
        flows:
        - from:
            uri: timer:measure?period=100
            steps:
            - setBody: {simple: "${exchangeId};${random(15,45)}"}   # id and degrees Celsius
            - to: kafka:sensors.readings?brokers=kafka.example.org:9092
        # An image with Camel and no route needs no build. Remove these traits, and Camel K builds one.
        traits: &runtime
          container: {image: "localhost/camel-runtime:1", limitCPU: "1"}
          jvm: {jar: /deployments/quarkus-run.jar, options: ["-XX:TieredStopAtLevel=1"]}
          health: {enabled: true, readinessPeriod: 2}
  - name: filter
    connectivity:
    - {address: "kafka.example.org:9092", maxLatency: 100 ms}
    manifests:
    - apiVersion: camel.apache.org/v1
      kind: Integration
      metadata: {name: filter}
      spec:
        flows:
        - from:
            uri: kafka:sensors.readings?brokers=kafka.example.org:9092&groupId=filter&autoOffsetReset=earliest
            steps:
            - filter:
                simple: "${body.split(';')[1]} >= 30"
                steps:
                - to: kafka:sensors.hot?brokers=kafka.example.org:9092
        traits: *runtime
  qos:
    algorithm: Proportional
    weights: {latency: 1}
