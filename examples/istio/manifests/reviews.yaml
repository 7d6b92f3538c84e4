apiVersion: v1
kind: ServiceAccount
metadata: {name: reviews}
---
apiVersion: v1
kind: Service
metadata: {name: reviews}
spec:
  selector: {app: reviews}
  ports:
  - {name: http, port: 9080}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: reviews-v1}
spec:
  replicas: 1
  selector:
    matchLabels: {app: reviews, version: v1}
  template:
    metadata:
      labels: {app: reviews, version: v1}
    spec:
      serviceAccountName: reviews
      containers:
      - name: reviews
        image: docker.io/istio/examples-bookinfo-reviews-v1:1.20.3
        resources:
          requests: {cpu: 100m, memory: 128Mi}
        env:
        - {name: LOG_DIR, value: /tmp/logs}
        volumeMounts:
        - {name: output, mountPath: /opt/ibm/wlp/output}
      volumes:
      - {name: output, emptyDir: {}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: reviews-v2}
spec:
  replicas: 1
  selector:
    matchLabels: {app: reviews, version: v2}
  template:
    metadata:
      labels: {app: reviews, version: v2}
    spec:
      serviceAccountName: reviews
      containers:
      - name: reviews
        image: docker.io/istio/examples-bookinfo-reviews-v2:1.20.3
        resources:
          requests: {cpu: 100m, memory: 128Mi}
        env:
        - {name: LOG_DIR, value: /tmp/logs}
        volumeMounts:
        - {name: output, mountPath: /opt/ibm/wlp/output}
      volumes:
      - {name: output, emptyDir: {}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: reviews-v3}
spec:
  replicas: 1
  selector:
    matchLabels: {app: reviews, version: v3}
  template:
    metadata:
      labels: {app: reviews, version: v3}
    spec:
      serviceAccountName: reviews
      containers:
      - name: reviews
        image: docker.io/istio/examples-bookinfo-reviews-v3:1.20.3
        resources:
          requests: {cpu: 100m, memory: 128Mi}
        env:
        - {name: LOG_DIR, value: /tmp/logs}
        volumeMounts:
        - {name: output, mountPath: /opt/ibm/wlp/output}
      volumes:
      - {name: output, emptyDir: {}}
