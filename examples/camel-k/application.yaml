# An Integration of Camel K as a component: readings are made at the edge, and kept where it is cheap. Whatever moves, the
# Integration is told the new address.
apiVersion: qonnect.io/v1alpha1
kind: Application
metadata:
  name: readings
spec:
  components:
  - name: meter
    tier: edge
    connectivity:
    - target: store
    manifests:
    - apiVersion: camel.apache.org/v1
      kind: Integration
      metadata:
        name: meter
      spec:
        flows:
        - from:
            uri: timer:read?period=10000
            steps:
            - setBody:
                simple: "{\"degrees\": ${random(15,25)}}"
            - to: "http://${store.address}/readings"
        traits:
          container:
            requestCPU: 100m
            requestMemory: 256Mi
  - name: store
    tier: [cloud, fog]
    manifests:
    - apiVersion: v1
      kind: Service
      metadata:
        name: store
      spec:
        selector: {app: store}
        ports:
        - port: 8080
    - apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: store
      spec:
        selector:
          matchLabels: {app: store}
        template:
          metadata:
            labels: {app: store}
          spec:
            containers:
            - name: store
              image: docker.io/mendhak/http-https-echo:37
              ports:
              - containerPort: 8080
              resources:
                requests: {cpu: 50m, memory: 64Mi}
  qos:
    algorithm: Proportional
    weights: {latency: 1, cost: 1}
