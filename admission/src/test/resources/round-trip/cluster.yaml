# Samples for SchemaRoundTripTest; see application.yaml.
- name: paris
  tier: fog
  region: eu-west
  gatewayAddress: paris.example.org
  labels: {country: fr}
  facts:
    power.node: 0.3 kW
    cost.node: 0.12 USD/h
    energy.price: -12 EUR/MWh
    exchange.rate: 0.9 EUR/USD
    network.bandwidth: 1 Gbit/s
    carbon.intensity: 56 g/kWh
    network.latency: 12 ms
    site.uptime: "0.99"
  cordoned: true
  secrets: Named
  connectivity:
    driver: service
    network: west
    expose: load-balancer
    loadBalancer: {annotations: {example.org/internal: "true"}, class: example.org/lb, sourceRanges: [10.0.0.0/8]}
    distances: {oslo: 30 ms}
  elastic: {maxCpu: 64, maxMemory: 256Gi, nodeCpu: 8, nodeMemory: 32Gi}
  prices: {m5.xlarge: 0.2 EUR/h, m5.xlarge/spot: 0.07 USD/h}
  pools:
    gpu: {maxNodes: 4, size: {cpu: "8", memory: 60Gi}, labels: {team: ml}, taints: [{key: ml, value: only, effect: NoSchedule}]}
    arm: {maxNodes: 9, size: {cpu: "2", memory: 4Gi}, taints: [{key: arm, effect: NoExecute}]}
- {name: oslo, tier: cloud, draining: true, connectivity: {expose: nodes}, elastic: {maxCpu: 128, maxMemory: 1Ti}}
- {name: rome, tier: edge, forgotten: true, forced: true}
- {name: bern, tier: edge, revoked: true}
