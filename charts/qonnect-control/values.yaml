kafka:
  # Required: HOST:PORT of Kafka, several separated by commas.
  bootstrapServers: ""
  # A Secret of this namespace whose key client.properties has Kafka's client settings (security.protocol, sasl.*, ssl.*).
  # All its keys are files in /etc/qonnect/kafka, for settings such as ssl.truststore.location.
  secret: ""

etcd:
  # Required: http://HOST:PORT or https://HOST:PORT, several separated by commas.
  endpoints: ""
  # A Secret of this namespace with ca.crt, to verify etcd's certificate.
  caSecret: ""
  # A Secret of this namespace with the leads' client certificate: tls.crt and tls.key. May equal caSecret.
  certSecret: ""
  # A Secret of this namespace with username and password, where etcd has users (`etcdctl auth enable`).
  userSecret: ""

image:
  # Required: where you pushed the image of leads and Streams.
  repository: ""
  # Empty: the version of this chart.
  tag: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []

# Time limits and name of the federation. Every agent must have the same values.
profile: default
systemId: qonnect

# Partitions over which a new federation spreads its applications; the upper limit for streams.replicas. Never change it afterwards.
partitions: 12
# Whether nodes of AWS, Google Cloud and Azure count as rented, and get estimates of power and carbon (docs/concepts/costs.md#cloud-estimates).
cloudEstimates: false
# Whether only declared labels satisfy the selector of a component with Secrets, and none that a cluster reports (docs/concepts/security.md#which-clusters-get-a-secret).
requireDeclaredLabels: false

sealing:
  # Seals the values of Secrets (docs/tasks/encrypt-secrets.md). A Job makes the keys, in the Secret RELEASE-keys. Keep a copy of it.
  enabled: false
  # Refuses applications whose values were not sealed by their writer. Needs sealing.enabled.
  refuseClear: false
  # Stores all values in clear again, as an earlier release needs them. Overrides sealing.enabled.
  undo: false
  # A Secret of this namespace with your own keys, as keys.json (`qonnect keys create`). No Job runs then.
  keySecret: ""

lead:
  # One replica leads; the others are hot standbys and take over within seconds.
  replicas: 3
  # A ConfigMap of this namespace with Camel routes of your own, one or more *.yaml.
  routes: ""
  # No CPU limit: throttling would delay the renewal of the lead's lease.
  resources:
    requests: {cpu: 100m, memory: 192Mi}
    limits: {memory: 512Mi}

streams:
  replicas: 2
  resources:
    requests: {cpu: 100m, memory: 192Mi}
    limits: {memory: 768Mi}

signals:
  # The sources of readings, as docs/reference/sources.md#running-sources describes them. Empty: no pod runs for them.
  sources: []
  # Secrets of this namespace. Each of their keys is a file that a source can name, as its keyFile.
  secrets: []
  # ConfigMaps of this namespace. Each of their keys is a file that a source can name, as its file or caFile.
  configMaps: []
  # Required with kafka.secret: such a Secret for a user that may only write readings (`qonnect acls feed`).
  kafkaSecret: ""
  # Variables for this pod, which does not get those of extraEnv.
  extraEnv: []
  resources:
    requests: {cpu: 50m, memory: 192Mi}
    limits: {memory: 384Mi}

gateway:
  # How users of the console and the HTTP API log in: oidc or kubernetes, as docs/tasks/single-sign-on.md describes them. Empty: no gateway runs.
  login: ""
  # The address at which browsers reach the gateway, such as https://qonnect.example.org. Required with oidc and with an Ingress.
  url: ""
  replicas: 2
  # Required with kafka.secret: such a Secret for a user with the rights of `qonnect acls gateway`.
  kafkaSecret: ""
  # The addresses or ranges of proxies whose X-Forwarded-For counts for the rate limit, such as those of the ingress controller's pods.
  trustedProxies: []
  oidc:
    # Required: the address of the OpenID provider.
    issuer: ""
    # Required: the gateway's client there. Its redirect URI is gateway.url followed by /auth/callback.
    clientId: ""
    # Required: a Secret of this namespace with client-secret, and with cookie-key, 32 random characters or more.
    secret: ""
    # Whether the client has no secret.
    publicClient: false
    # A public client for `qonnect login --device-code`, if the provider does not allow clientId that grant.
    deviceClientId: ""
    # Required: who may do what, such as [{groups: [shop], change: [shop]}].
    grants: []
    # The scopes besides openid. Empty: profile and email.
    scopes: []
    # The claim with the user's name. Empty: email.
    userClaim: ""
    # The claim with the user's groups. Empty: groups.
    groupsClaim: ""
    # The audience of bearer tokens. Empty: clientId.
    audience: ""
    # Further audiences of bearer tokens, such as api://qonnect.
    extraAudiences: []
    # Further issuers whose tokens the provider's keys sign, such as that of Entra ID's version 1 tokens.
    extraIssuers: []
    # Whether an address is a user's name only if the provider says that it is verified. Recommended.
    requireVerifiedEmail: false
    # Further parameters of the provider's login page, such as {access_type: offline, prompt: consent} for Google.
    parameters: {}
    # The longest time for which a session works without a renewal at the provider, such as 5m. Empty: as long as the ID token.
    renewAfter: ""
    # The time after which a user must log in again, such as 12h. Empty: when the provider says so.
    maxSession: ""
    # An HTTP proxy for calls to the provider, as http://HOST:PORT.
    proxy: ""
    # A Secret of this namespace with ca.crt, to verify the provider's certificate.
    caSecret: ""
  kubernetes:
    # The audience that tokens must have. Empty: that of the API server.
    audience: ""
    # The ClusterRoles RELEASE-viewer, RELEASE-editor and RELEASE-operator for users, and the gateway's binding to system:auth-delegator.
    createRoles: true
  ingress:
    # An Ingress for the host of gateway.url.
    enabled: false
    className: ""
    # A Secret of this namespace with the certificate. Empty: the default one of the ingress controller.
    tlsSecret: ""
    annotations: {}
  # Variables for these pods, which do not get those of extraEnv.
  extraEnv: []
  resources:
    requests: {cpu: 100m, memory: 256Mi}
    limits: {memory: 640Mi}

hub:
  # Mirrors the Application resources of this cluster, as docs/tasks/use-gitops.md describes it. Needs gateway.login.
  enabled: false
  # The name by which this hub owns applications. Keep it when the hub is rebuilt; give two hubs of one federation different names.
  name: main
  # A cert-manager issuer for the webhook's certificate, such as {kind: ClusterIssuer, name: internal}. Empty: the chart makes one.
  issuerRef: {}
  # A Secret of this namespace with your own certificate for the webhook, as tls.crt and tls.key, for RELEASE-gateway.NAMESPACE.svc.
  existingSecret: ""
  # Required with existingSecret: the authority that has signed the certificate, in PEM.
  caBundle: ""
  # While no gateway answers: Ignore stores a resource unchecked, Fail refuses new resources and changes of a spec.
  failurePolicy: Ignore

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
  rules:
    # A PrometheusRule with the alerts of files/alerts.yaml.
    enabled: false
  dashboard:
    # A ConfigMap with files/dashboard.json, labelled for Grafana's sidecar.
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
  # Who may reach the gateway, such as the ingress controller. Empty: everybody.
  gatewayFrom: []

serviceAccounts:
  # Annotations by component (lead, streams, signals, gateway, keys), such as {lead: {eks.amazonaws.com/role-arn: ARN}}.
  annotations: {}
  # Gives each component an account of its own, RELEASE-COMPONENT, also without annotations.
  create: false

# Settings for the pods of leads, Streams, signals and gateways.
podSecurityContext:
  runAsNonRoot: true
  fsGroup: 10001
  seccompProfile: {type: RuntimeDefault}
podAnnotations: {}
podLabels: {}
priorityClassName: ""
nodeSelector: {}
tolerations: []
extraEnv: []
