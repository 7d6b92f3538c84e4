# Publishes the carbon intensity of Germany for all clusters of the region de. It needs the Secret of the key:
#   kubectl create secret generic source-keys --from-file=maps-key
apiVersion: camel.apache.org/v1
kind: Pipe
metadata:
  name: carbon
  annotations:
    trait.camel.apache.org/mount.resources: secret:source-keys@/etc/keys
    # the source calls this Kamelet
    trait.camel.apache.org/kamelets.list: qonnect-poll-action
spec:
  source:
    ref: {apiVersion: camel.apache.org/v1, kind: Kamelet, name: qonnect-electricity-maps-source}
    properties:
      source: carbon-de
      url: https://api.electricitymaps.com/v4
      zone: DE
      keyFile: /etc/keys/maps-key
      selector: region=de
  sink:
    ref: {apiVersion: camel.apache.org/v1, kind: Kamelet, name: qonnect-reading-sink}
    properties:
      bootstrapServers: kafka.example.org:9092
