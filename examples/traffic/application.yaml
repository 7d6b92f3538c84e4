# A web server that reads much from a cache. The cache must stay in the cloud. See docs/concepts/costs.md#traffic.
apiVersion: qonnect.io/v1alpha1
kind: Application
metadata: {name: chatty}
spec:
  components:
  - name: web
    connectivity:
    - target: cache
      traffic: {requests: 1 GB/day, responses: 20 GB/day}
    manifests:
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: chatty-web}
      spec:
        selector: {matchLabels: {app: chatty-web}}
        template:
          metadata: {labels: {app: chatty-web}}
          spec:
            containers:
            - name: web
              image: nginx:1.29
              resources: {requests: {cpu: "1", memory: 64Mi}}
  - name: cache
    tier: cloud
    manifests:
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: chatty-cache}
      spec:
        selector: {matchLabels: {app: chatty-cache}}
        template:
          metadata: {labels: {app: chatty-cache}}
          spec:
            containers:
            - name: cache
              image: redis:8
              resources: {requests: {cpu: 500m, memory: 256Mi}}
    - apiVersion: v1
      kind: Service
      metadata: {name: chatty-cache}
      spec:
        selector: {app: chatty-cache}
        ports: [{port: 6379}]
  qos:
    algorithm: Proportional
    weights: {cost: 1}
