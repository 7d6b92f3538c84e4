# An application that follows a metric of its own. See docs/reference/sources.md.
apiVersion: qonnect.io/v1alpha1
kind: Application
metadata: {name: thirsty}
spec:
  components:
  - name: web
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
    - apiVersion: v1
      kind: Service
      metadata: {name: web}
      spec:
        selector: {app: web}
        ports: [{port: 80}]
  qos:
    algorithm: Proportional
    weights: {water.usage: 1}
    constraints:
    - {metric: water.usage, op: lte, value: 5 l/kWh}
