# The same document works with `kubectl apply` in a hub and with `qonnect publish`.
apiVersion: qonnect.io/v1alpha1
kind: Application
metadata:
  name: web
  namespace: shop
spec:
  components:
  - name: web
    tier: [fog, cloud]
    manifests:
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            containers:
            - name: web
              image: nginx:1.29
              resources: {requests: {cpu: 100m, memory: 64Mi}}
  qos:
    algorithm: Proportional
    weights: {energy: 3, cost: 1}
