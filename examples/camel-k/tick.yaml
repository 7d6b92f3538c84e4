# The smallest integration: it writes a line to its log every five seconds, where that takes the least energy.
apiVersion: qonnect.io/v1alpha1
kind: Application
metadata: {name: tick}
spec:
  components:
  - name: tick
    tier: [fog, cloud]
    manifests:
    - apiVersion: camel.apache.org/v1
      kind: Integration
      metadata: {name: tick}
      spec:
        flows:
        - from:
            uri: timer:clock?period=5000
            steps:
            - log: "ticking in ${env:HOSTNAME}"
  qos:
    algorithm: Proportional
    weights: {energy: 1}
