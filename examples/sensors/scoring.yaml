# A scorer rates hot readings where nodes are cheapest, and sleeps while there are none. A Pipe passes its alerts on.
apiVersion: qonnect.io/v1alpha1
kind: Application
metadata: {name: scoring}
spec:
  components:
  - name: scorer
    manifests:
    - apiVersion: camel.apache.org/v1
      kind: Integration
      metadata: {name: scorer}
      spec:
        dependencies: ["camel:bean"]
        flows:
        - from:
            uri: kafka:sensors.hot?brokers=kafka.example.org:9092&groupId=scorer&autoOffsetReset=earliest&autoCommitEnable=false&allowManualCommit=true
            steps:
            - choice:
                when:
                - simple: "${body.split(';')[1]} >= 40"
                  steps: [{setBody: {simple: "${body};critical"}}]
                otherwise:
                  steps: [{setBody: {simple: "${body};warm"}}]
            - to: kafka:sensors.alerts?brokers=kafka.example.org:9092&synchronous=true
            # A commit for each reading keeps a move from repeating alerts.
            - script: {simple: "${header.CamelKafkaManualCommit.commit()}"}
        traits:
          # An image with Camel and no route needs no build. Remove these three traits, and Camel K builds one.
          <<: &runtime
            container: {image: "localhost/camel-runtime:1", limitCPU: "1"}
            jvm: {jar: /deployments/quarkus-run.jar, options: ["-XX:TieredStopAtLevel=1"]}
            health: {enabled: true, readinessPeriod: 2}
          keda:
            enabled: true
            minReplicaCount: 0
            maxReplicaCount: 1
            pollingInterval: 2
            cooldownPeriod: 20
            triggers:
            - type: kafka
              metadata:
                bootstrapServers: kafka.example.org:9092
                consumerGroup: scorer
                topic: sensors.hot
                offsetResetPolicy: earliest
  - name: notifier
    tier: edge
    manifests:
    - apiVersion: camel.apache.org/v1
      kind: Pipe
      metadata: {name: notifier}
      spec:
        source:
          uri: kafka:sensors.alerts?brokers=kafka.example.org:9092&groupId=notifier&autoOffsetReset=earliest
        sink:
          uri: log:alerts   # or a Kamelet, such as slack-sink
        traits: *runtime
  qos:
    algorithm: Proportional
    weights: {cost: 1}
