apiVersion: qonnect.io/v1alpha1
kind: Application
metadata: {name: entry}
spec:
  components:
  - name: web
    entry: Stays
    manifests:
    - apiVersion: v1
      kind: Service
      metadata: {name: web}
      spec:
        type: NodePort
        selector: {app: web}
        ports:
        - {port: 80, nodePort: 30080}
    - apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: web}
      spec:
        rules:
        - host: web.example.org
          http:
            paths:
            - path: /
              pathType: Prefix
              backend:
                service: {name: web, port: {number: 80}}
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        selector:
          matchLabels: {app: web}
        template:
          metadata:
            labels: {app: web}
          spec:
            containers:
            - name: web
              image: nginx:1.29
              readinessProbe:
                httpGet: {path: /, port: 80}
                periodSeconds: 2
              resources:
                requests: {cpu: 10m, memory: 16Mi}
  qos:
    algorithm: Proportional
    weights: {energy: 1}
