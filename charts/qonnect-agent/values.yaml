# The token that `./qonnect join NAME --invite` printed. The agent trades it once for its name and its access to Kafka, and keeps
# those in a Secret. Leave the value as it is afterwards: a used token opens nothing.
invite: ""

# Required without invite: the name that this cluster joined with (`./qonnect join NAME`).
cluster: ""

kafka:
  # Required without invite: HOST:PORT of the federation's Kafka, several separated by commas.
  bootstrapServers: ""
  # A Secret of this namespace whose key client.properties has Kafka's client settings (security.protocol, sasl.*, ssl.*).
  # All its keys are files in /etc/qonnect/kafka, for settings such as ssl.truststore.location.
  secret: ""

image:
  # Required: where you pushed the image of the agent.
  repository: ""
  # Empty: the version of this chart.
  tag: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []

mover:
  image:
    # The image of the Jobs that copy volumes, which run in the namespaces of applications. Empty: qonnect-mover, beside the agent's image.
    repository: ""
    # Empty: the tag of the agent's image.
    tag: ""

# HOST:PORT near those whom this cluster serves, such as their router: what a connection takes is the cluster's latency.
latencyTo: ""

# How long a PersistentVolumeClaim (PVC) with data is kept when QONNECT would delete it, such as 24h. An application that uses the PVC's name
# in that time gets the data back. Empty: PVCs are deleted at once.
claimRetention: ""

# How long the API server may fail to answer, while the agent sends heartbeats, before components fail over, such as 15m. Pods serve on while K3s
# restarts or a control plane is upgraded. Empty: an API server that does not answer counts like missing heartbeats.
apiPatience: ""

# For a site on a metered line: the interval of heartbeats, fetches and probes, up to 2m, such as 60s. Commands still arrive at once.
# The cluster counts as lost after ten intervals. Empty: a heartbeat every second.
heartbeatInterval: ""

# This cluster's names for what manifests name. Among classes, the key `_default` stands for manifests that name none.
map:
  # Such as `{fast: gp3, _default: gp3}`.
  storageClasses: {}
  # Such as `{nginx: traefik}`.
  ingressClasses: {}
  # Such as `{docker.io: mirror.example.org/hub}`. A key may go on with a path, and the longest one counts.
  registries: {}

# How this cluster is connected with the others, as it joined (`--connectivity`, `--expose`).
connectivity:
  # values, service, istio, istio-multicluster or mcs. Any but values gives the agent the driver's rights, and opens its probe
  # port, which answers with the name of the cluster: the other agents measure their network path to it.
  driver: values
  # nodes or load-balancer: how clusters of other networks reach the probe port. Empty: by the pod's address alone.
  expose: ""
  # For expose: load-balancer, as the cluster joined (`--load-balancer-annotation`, `--load-balancer-class`, `--load-balancer-source-ranges`).
  loadBalancer:
    # Annotations of the probe port's load balancer, such as the one that makes it internal.
    annotations: {}
    # Its loadBalancerClass.
    class: ""
    # The addresses that may connect, such as 203.0.113.0/24. Empty: anybody.
    sourceRanges: []

# The times and the name of the federation: those of its leads. An invited agent learns both from them.
profile: default
systemId: qonnect

# Stops what must never run twice (`failover.fencing: Strict`) when the agent is not heard. Needed for such applications only.
watchdog:
  enabled: false
  resources:
    requests: {cpu: 10m, memory: 96Mi}
    limits: {memory: 160Mi}

# Of the agent. A processor limit would delay heartbeats, by which the cluster counts as alive. On a node without spare time, the
# request is all that it gets: its start takes 2 s of a processor, so 20 s there.
resources:
  requests: {cpu: 100m, memory: 128Mi}
  limits: {memory: 256Mi}

rbac:
  # false: the service accounts and their roles are there already, by `./qonnect rbac | kubectl apply -f -`.
  create: true
  # Custom resources that applications may have, as `kubectl get crd` names them, such as externalsecrets.external-secrets.io.
  customResources: []

serviceAccounts:
  # Annotations by component (agent, watchdog), such as {agent: {eks.amazonaws.com/role-arn: ARN}}.
  annotations: {}

kamelets:
  # Installs QONNECT's Kamelets into this namespace. Name that of Camel K's operator, so that every application can use them.
  namespace: ""

metrics:
  # Serves /metrics, /livez and /readyz.
  enabled: false
  # 127.0.0.1: for sidecars and port-forward only. 0.0.0.0 or "[::]": for other pods too, without authentication.
  host: 127.0.0.1
  # Named "metrics" in the pod.
  port: 9464
  podMonitor:
    # A PodMonitor for the Prometheus Operator. It switches metrics on, at 0.0.0.0.
    enabled: false
  # Labels by which your Prometheus selects the Prometheus Operator's objects.
  labels: {}

traces:
  # An OTLP/HTTP endpoint, such as http://collector:4318. Empty: no spans are sent.
  endpoint: ""

networkPolicy:
  # A NetworkPolicy that closes all ports that are not needed.
  enabled: false
  # Who may read metrics, as `from` of a NetworkPolicy. Empty: everybody.
  metricsFrom: []

# For the pods of both.
podSecurityContext:
  runAsNonRoot: true
  seccompProfile: {type: RuntimeDefault}
podAnnotations: {}
podLabels: {}
priorityClassName: ""
nodeSelector: {}
tolerations: []
extraEnv: []
