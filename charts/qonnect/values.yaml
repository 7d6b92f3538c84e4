# Takes all values of the chart qonnect-control.
control:
  image:
    # Required: where the image of leads and Streams is.
    repository: ""
  kafka:
    # Change it with kafka.enabled=false.
    bootstrapServers: qonnect-kafka-bootstrap:9092
  etcd:
    # Change it with etcd.enabled=false.
    endpoints: http://qonnect-etcd:2379
  lead:
    # More than one survives the loss of a node.
    replicas: 1
  streams:
    # More than one survives the loss of a node.
    replicas: 1

# Takes all values of the chart qonnect-agent.
agent:
  # Whether this cluster runs applications too.
  enabled: true
  # The name with which this cluster joins.
  cluster: local
  image:
    # Required: where the image of the agent is.
    repository: ""
  kafka:
    # Change it with kafka.enabled=false.
    bootstrapServers: qonnect-kafka-bootstrap:9092

join:
  # Whether a Job registers this cluster at the first installation.
  enabled: true
  # cloud, fog or edge.
  tier: cloud

kafka:
  # One broker. Without kafka.external it has no encryption or passwords, and other clusters cannot reach it.
  enabled: true
  # Leaves the broker to Strimzi 0.49 or later, whose operator must watch this namespace.
  strimzi: false
  # Apache Kafka's own image; not used with Strimzi.
  image: docker.io/apache/kafka:4.3.1
  # Size of its volume. Empty: no volume, and the data ends with the pod.
  storage: 8Gi
  # The class of that volume. Empty: the default one. It cannot be changed afterwards.
  storageClass: ""
  nodeSelector: {}
  tolerations: []
  podLabels: {}
  # A service account that exists. To take one away, write default: an empty value keeps it.
  serviceAccountName: ""
  # Its heap takes 512 MiB.
  resources: {requests: {cpu: 200m, memory: 768Mi}, limits: {memory: 1Gi}}
  # Opens the broker to other clusters, and demands TLS and a password of every pod. `qonnect install` makes the Secrets and users for this.
  external:
    # The host name or IP address at which other clusters reach the broker. Empty: the broker stays closed.
    host: ""
    # The port at that address.
    port: 9095
    # LoadBalancer or NodePort.
    type: LoadBalancer
    # 0: Kubernetes chooses the node port.
    nodePort: 0
    # The addresses that may connect to the load balancer, such as 203.0.113.0/24. Empty: anybody.
    sourceRanges: []
    # Annotations of the Service, such as the one that makes a load balancer internal.
    annotations: {}
    # Its loadBalancerClass.
    class: ""
    # A change restarts the broker, which then reads its Secrets again.
    checksum: ""

etcd:
  # One member without encryption or passwords.
  enabled: true
  # The Kubernetes project's image.
  image: registry.k8s.io/etcd:3.6.4-0
  # Size of its volume. Empty: no volume, and the data ends with the pod.
  storage: 1Gi
  # The class of that volume. Empty: the default one. It cannot be changed afterwards.
  storageClass: ""
  nodeSelector: {}
  tolerations: []
  podLabels: {}
  # A service account that exists. To take one away, write default: an empty value keeps it.
  serviceAccountName: ""
  # It holds one lease and two keys.
  resources: {requests: {cpu: 50m, memory: 64Mi}, limits: {memory: 256Mi}}

# For Kafka, etcd and the Job that joins. Empty: the restricted standard, as user and group 1000, or on OpenShift as those of the namespace.
podSecurityContext: {}

console:
  # The service account with which `qonnect console` signs in. It may change everything. It exists only with control.gateway.login=kubernetes.
  enabled: false

networkPolicy:
  # Only pods of this release reach etcd and the inner port of Kafka. Without kafka.external, whoever reaches Kafka can run pods in every member cluster.
  enabled: true

strimzi:
  # The Kafka object of Strimzi that the following objects belong to.
  cluster: qonnect
  # Its namespace. Empty: that of the release.
  namespace: ""
  # A KafkaTopic for each topic, for a Kafka whose topics are all declared. They stay when the chart is uninstalled.
  topics: false
  # Replicas of each topic.
  replicas: 1
  # A KafkaUser with its rights for leads and Streams, for operators, for sources, for gateways, and for each agent.
  users: false
  # Lets these users read the settings of the brokers, as they always may with kafka.strimzi. See docs/reference/credentials.md, "A Kafka that others use".
  brokerSettings: false
  # scram-sha-512 or tls, as the listener wants it.
  authentication: scram-sha-512
  # With kafka.strimzi: the type of the listener for these users, on port 9093 with TLS: internal, nodeport, loadbalancer or route.
  listener: internal
  # The other clusters of the federation, which get topics and users too.
  members: []
