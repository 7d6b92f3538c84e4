# The smallest application: one component, which may run in any cluster.
apiVersion: qonnect.io/v1alpha1
kind: Application
metadata: {name: hello}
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
    weights: {energy: 3, cost: 1}
