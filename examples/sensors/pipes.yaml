# Three Pipes that drive QONNECT. The two webhooks ask for no login: let only trusted callers reach their Services.
apiVersion: qonnect.io/v1alpha1
kind: Application
metadata: {name: pipes}
spec:
  components:
  - name: pipes
    tier: edge
    manifests:
    - apiVersion: camel.apache.org/v1
      kind: Pipe
      metadata: {name: publish}   # publishes the application that is posted to it
      spec:
        source:
          uri: platform-http:/applications?httpMethodRestrict=POST
        sink:
          ref: {apiVersion: camel.apache.org/v1, kind: Kamelet, name: qonnect-application-sink}
          properties: {bootstrapServers: "kafka.example.org:9092"}
        # An image with Camel and no route needs no build. Remove these traits, and Camel K builds one.
        traits: &runtime
          container: {image: "localhost/camel-runtime:1", limitCPU: "1"}
          jvm: {jar: /deployments/quarkus-run.jar, options: ["-XX:TieredStopAtLevel=1"]}
          health: {enabled: true, readinessPeriod: 2}
    - apiVersion: camel.apache.org/v1
      kind: Pipe
      metadata: {name: prices}   # publishes the reading that is posted to it
      spec:
        source:
          uri: platform-http:/prices?httpMethodRestrict=POST
        sink:
          ref: {apiVersion: camel.apache.org/v1, kind: Kamelet, name: qonnect-reading-sink}
          properties: {bootstrapServers: "kafka.example.org:9092"}
        traits: *runtime
    - apiVersion: camel.apache.org/v1
      kind: Pipe
      metadata: {name: moves}   # reports each move that begins
      spec:
        source:
          ref: {apiVersion: camel.apache.org/v1, kind: Kamelet, name: qonnect-events-source}
          properties: {bootstrapServers: "kafka.example.org:9092", group: moves, reason: MoveStarted}
        sink:
          uri: kafka:sensors.moves?brokers=kafka.example.org:9092
        traits: *runtime
