apiVersion: qonnect.io/v1alpha1
kind: Application
metadata:
  name: shop
spec:
  components:
  - name: web
    tier: [fog, cloud]
    replicas: 2
    startDeadline: 1h30m
    connectivity:
    - {target: store, port: 6379}
    manifests:
    - apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
        creationTimestamp: null
        labels: {app.kubernetes.io/name: web}
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            initContainers:
            - name: fetch
              image: fetch:1
              resources: {requests: {cpu: 200m, memory: 16Mi}}
            - name: proxy
              image: proxy:1
              restartPolicy: Always
              resources: {requests: {cpu: 50m}, limits: {cpu: 100m, memory: 32Mi}}
            containers:
            - name: web
              image: web:1
              env:
              - {name: STORE, value: "redis://${store.address}/0"}
              - {name: HOME_PAGE, value: "${not.ours}"}
              resources: {requests: {cpu: 100m, memory: 64Mi}}
      status: {replicas: 1}
    - apiVersion: v1
      kind: Service
      metadata: {name: web, namespace: shop}
      spec: {selector: {app: web}, ports: [{port: 80}]}
  - name: store
    tier: any
    placement:
      clusterAffinity:
        clusterNames: [edge-1, edge-2]
        labelSelector: {matchLabels: {zone: b}}
        exclude: [edge-2]
    manifests:
    - apiVersion: v1
      kind: List
      items:
      - apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: store}
        spec:
          replicas: 3
          serviceName: store
          selector: {matchLabels: {app: store}}
          template:
            metadata: {labels: {app: store}}
            spec:
              containers:
              - name: redis
                image: redis:8
                resources: {limits: {cpu: "1", memory: 1Gi, ephemeral-storage: 2Gi}}
      - apiVersion: v1
        kind: Service
        metadata: {name: store}
        spec: {selector: {app: store}, ports: [{port: 6379}, {port: 9121}]}
  placement:
    clusterAffinity: {exclude: [cloud-9]}
  startDeadline: 90s
  qos:
    weights: {energy: 3, pricing: 1}
    algorithm: WeightedSum
    constraints:
    - {metric: power.node, op: lte, value: "0.003 kWh/h", enforcement: Required}
    - {metric: memory.allocatable, op: gte, value: 4Gi}
    whenUnknown: Exclude
  failover: {cluster: {tolerationSeconds: 30}}
  rescheduling: {minImprovementPercent: 7.5, cooldown: 10m}
