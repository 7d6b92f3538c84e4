autoscaleEnabled: false
# istiod and the gateways keep Istio's CPU requests, by which a busy node shares its time between them and the sidecars.
resources:
  requests: {memory: 128Mi}
# The namespaces of applications refuse the privileged container istio-init.
cni: {enabled: true}
# Upstream Envoy lacks Istio's filters for metrics, metadata and ALPN.
telemetry: {enabled: false}
env:
  PILOT_ENABLE_METADATA_EXCHANGE: "false"
  PILOT_ENABLE_ALPN_FILTER: "false"
  ENABLE_MCS_SERVICE_DISCOVERY: "true"
  # Otherwise proxies call the gateway of another network for pods that are not ready.
  PILOT_AUTO_SEND_UNHEALTHY_ENDPOINTS: "false"
meshConfig:
  accessLogFile: /dev/stdout
  defaultConfig:
    concurrency: 1
    # Proxies must not ask the metadata addresses of clouds.
    proxyMetadata: {CLOUD_PLATFORM: none}
global:
  hub: localhost
  tag: "1"
  imagePullPolicy: Never
  meshID: testbed
  defaultPodDisruptionBudget: {enabled: false}
