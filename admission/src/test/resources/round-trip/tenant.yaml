# Samples for SchemaRoundTripTest; see application.yaml.
- apiVersion: qonnect.io/v1alpha1
  kind: Tenant
  metadata: {name: retail}
  spec:
    clusters: [paris]
    hosts: ["*.shop.example.org"]
    kinds: [Cluster.postgresql.cnpg.io]
    podSecurity: restricted
    quota: {components: 20, cpu: 12345m, memory: 1234567891, storage: 1.5Ti, enforce: true, rolloutRoom: 40%}
    allow:
      priorityClasses: [high]
      runtimeClasses: [gvisor]
      tolerations: [dedicated]
      storageClasses: [fast-*]
      volumes: [nfs]
      annotations: [example.org/*]
      namespaces: [gateways]
      destinations: [db.example.org]
      fields: [externalIPs]
    deletionPolicy: Orphan
