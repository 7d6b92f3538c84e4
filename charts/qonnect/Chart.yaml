apiVersion: v2
name: qonnect
description: The first cluster of a QONNECT federation, with Kafka and etcd
type: application
# All versions equal that of pom.xml.
version: 0.2.0-SNAPSHOT
appVersion: 0.2.0-SNAPSHOT
dependencies:
  - {name: qonnect-control, alias: control, version: 0.2.0-SNAPSHOT, repository: "file://../qonnect-control"}
  - {name: qonnect-agent, alias: agent, version: 0.2.0-SNAPSHOT, repository: "file://../qonnect-agent", condition: agent.enabled}
