# The shop stays in one region, near its customers.
apiVersion: qonnect.io/v1alpha1
kind: Application
metadata: {name: storefront, namespace: shop, labels: {team: shop, kind: web}}
spec:
  qos: {algorithm: Proportional, weights: {cost: 1}}
  placement:
    clusterAffinity: {labelSelector: {matchLabels: {topology.kubernetes.io/region: eu-central}}}
  components:
  - name: web
    tier: cloud
    entry: Stays
    connectivity:
    - {target: catalog, traffic: 120 GB/day}
    - {target: checkout, traffic: 8 GB/day}
    manifests:
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        replicas: 6
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            containers:
            - name: web
              image: registry.example.org/shop/web:4.12
              resources: {requests: {cpu: "2", memory: 4Gi}}
    - apiVersion: v1
      kind: Service
      metadata: {name: web}
      spec: {selector: {app: web}, ports: [{port: 80}]}
    - apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: web}
      spec:
        ingressClassName: simulated
        rules:
        - host: shop.example.org
          http:
            paths:
            - {path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}
  - name: catalog
    tier: cloud
    manifests:
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: catalog}
      spec:
        replicas: 4
        selector: {matchLabels: {app: catalog}}
        template:
          metadata: {labels: {app: catalog}}
          spec:
            containers:
            - name: catalog
              image: registry.example.org/shop/catalog:2.3
              resources: {requests: {cpu: "2", memory: 8Gi}}
    - apiVersion: v1
      kind: Service
      metadata: {name: catalog}
      spec: {selector: {app: catalog}, ports: [{port: 8080}]}
  - name: checkout
    tier: cloud
    manifests:
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: checkout}
      spec:
        replicas: 3
        selector: {matchLabels: {app: checkout}}
        template:
          metadata: {labels: {app: checkout}}
          spec:
            containers:
            - name: checkout
              image: registry.example.org/shop/checkout:7.0
              resources: {requests: {cpu: "2", memory: 4Gi}}
    - apiVersion: v1
      kind: Service
      metadata: {name: checkout}
      spec: {selector: {app: checkout}, ports: [{port: 8080}]}
---
# The search runs in the cheaper data centre, and fails over to the other. The weight of latency has no
# effect, since no cluster has a value for it.
apiVersion: qonnect.io/v1alpha1
kind: Application
metadata: {name: search, namespace: shop, labels: {team: shop, kind: web}}
spec:
  qos: {algorithm: Proportional, weights: {cost: 3, latency: 1}}
  components:
  - name: index
    tier: fog
    manifests:
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: index}
      spec:
        replicas: 4
        selector: {matchLabels: {app: index}}
        template:
          metadata: {labels: {app: index}}
          spec:
            containers:
            - name: index
              image: registry.example.org/shop/search:9.1
              resources: {requests: {cpu: "4", memory: 16Gi}}
    - apiVersion: v1
      kind: Service
      metadata: {name: index}
      spec: {selector: {app: index}, ports: [{port: 9200}]}
---
# The database stays with its volume.
apiVersion: qonnect.io/v1alpha1
kind: Application
metadata: {name: orders, namespace: shop, labels: {team: shop, kind: database}}
spec:
  qos: {algorithm: Proportional, weights: {cost: 1}}
  components:
  - name: postgres
    tier: fog
    placement: {clusterAffinity: {labelSelector: {matchLabels: {site: hamburg}}}}
    manifests:
    - apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: postgres}
      spec:
        replicas: 1
        serviceName: postgres
        volumeClaimTemplates:
        - metadata: {name: data}
          spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 500Gi}}}
        selector: {matchLabels: {app: postgres}}
        template:
          metadata: {labels: {app: postgres}}
          spec:
            containers:
            - name: postgres
              image: registry.example.org/postgres:17
              resources: {requests: {cpu: "8", memory: 32Gi}}
    - apiVersion: v1
      kind: Service
      metadata: {name: postgres}
      spec: {selector: {app: postgres}, ports: [{port: 5432}]}
---
# The training follows sun and wind.
apiVersion: qonnect.io/v1alpha1
kind: Application
metadata: {name: training, namespace: research, labels: {team: research, kind: batch}}
spec:
  qos: {algorithm: Proportional, weights: {carbon: 1}}
  rescheduling: {minImprovementPercent: 15}
  components:
  - name: trainer
    tier: cloud
    manifests:
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: trainer}
      spec:
        replicas: 24
        selector: {matchLabels: {app: trainer}}
        template:
          metadata: {labels: {app: trainer}}
          spec:
            containers:
            - name: trainer
              image: registry.example.org/research/trainer:1.8
              resources: {requests: {cpu: "8", memory: 24Gi}}
---
# The evaluation is published each afternoon, and waits for the cleanest three hours of the next day.
apiVersion: qonnect.io/v1alpha1
kind: Application
metadata: {name: evaluation, namespace: research, labels: {team: research, kind: batch}}
spec:
  qos: {algorithm: Proportional, weights: {carbon: 1}}
  components:
  - name: benchmark
    tier: cloud
    run: {finishBy: 23h, takes: 3h}
    manifests:
    - apiVersion: batch/v1
      kind: Job
      metadata: {name: benchmark}
      spec:
        parallelism: 6
        completions: 6
        template:
          spec:
            restartPolicy: Never
            containers:
            - name: benchmark
              image: registry.example.org/research/benchmark:1.8
              resources: {requests: {cpu: "8", memory: 24Gi}}
---
# The pipeline follows spot prices.
apiVersion: qonnect.io/v1alpha1
kind: Application
metadata: {name: pipeline, namespace: analytics, labels: {team: analytics, kind: batch}}
spec:
  qos: {algorithm: Proportional, weights: {cost: 1}}
  rescheduling: {minImprovementPercent: 15}
  components:
  - name: workers
    tier: cloud
    manifests:
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: workers}
      spec:
        replicas: 20
        selector: {matchLabels: {app: workers}}
        template:
          metadata: {labels: {app: workers}}
          spec:
            containers:
            - name: workers
              image: registry.example.org/analytics/workers:3.5
              resources: {requests: {cpu: "8", memory: 32Gi}}
---
# The transcoder wants little carbon, but may only use the data centres.
apiVersion: qonnect.io/v1alpha1
kind: Application
metadata: {name: transcoder, namespace: media, labels: {team: media, kind: batch}}
spec:
  qos: {algorithm: Proportional, weights: {carbon: 1}}
  rescheduling: {minImprovementPercent: 15}
  components:
  - name: encoder
    tier: fog
    manifests:
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: encoder}
      spec:
        replicas: 12
        selector: {matchLabels: {app: encoder}}
        template:
          metadata: {labels: {app: encoder}}
          spec:
            containers:
            - name: encoder
              image: registry.example.org/media/encoder:7.1
              resources: {requests: {cpu: "4", memory: 8Gi}}
---
# Each store has its till, which is down when the store is.
apiVersion: qonnect.io/v1alpha1
kind: Application
metadata: {name: till, namespace: stores, labels: {team: stores, kind: edge}}
spec:
  qos: {algorithm: Proportional, weights: {energy: 1}}
  components:
  - name: till-berlin
    tier: edge
    placement: {clusterAffinity: {labelSelector: {matchLabels: {site: berlin}}}}
    manifests:
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: till-berlin}
      spec:
        replicas: 2
        selector: {matchLabels: {app: till-berlin}}
        template:
          metadata: {labels: {app: till-berlin}}
          spec:
            containers:
            - name: till-berlin
              image: registry.example.org/stores/till:5.2
              resources: {requests: {cpu: "500m", memory: 1Gi}}
  - name: till-seville
    tier: edge
    placement: {clusterAffinity: {labelSelector: {matchLabels: {site: seville}}}}
    manifests:
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: till-seville}
      spec:
        replicas: 2
        selector: {matchLabels: {app: till-seville}}
        template:
          metadata: {labels: {app: till-seville}}
          spec:
            containers:
            - name: till-seville
              image: registry.example.org/stores/till:5.2
              resources: {requests: {cpu: "500m", memory: 1Gi}}
