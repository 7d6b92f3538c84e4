# A till in every shop, and their backend in two zones. See docs/concepts/spread.md.
apiVersion: qonnect.io/v1alpha1
kind: Application
metadata: {name: shops}
spec:
  components:
  - name: till
    tier: edge
    spread:
      clusters: All
      overrides:
      - {matchLabels: {size: large}, replicas: 3}
    connectivity:
    - {target: backend}
    manifests:
    - apiVersion: v1
      kind: ConfigMap
      metadata: {name: till}
      data:
        # The image fills in the environment variables when it starts.
        default.conf.template: |
          server {
            listen 80;
            location / {
              proxy_pass http://$BACKEND;
              proxy_set_header X-Shop $SHOP;
              proxy_read_timeout $TIMEOUT;
            }
          }
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: till}
      spec:
        selector: {matchLabels: {app: till}}
        template:
          metadata:
            labels: {app: till}
            # nginx refuses this value. The clusters of `./qonnect up` start no containers, and need to be told.
            annotations: {testbed.qonnect.dev/fail: TIMEOUT=5sec}
          spec:
            containers:
            - name: till
              image: nginx:1.29
              env:
              - {name: SHOP, value: "${cluster.name}"}
              - {name: BACKEND, value: "${backend.address}"}
              - {name: TIMEOUT, value: 10s}
              readinessProbe: {tcpSocket: {port: 80}, periodSeconds: 2}
              resources: {requests: {cpu: 100m, memory: 64Mi}}
              volumeMounts: [{name: settings, mountPath: /etc/nginx/templates}]
            volumes: [{name: settings, configMap: {name: till}}]
  - name: backend
    tier: cloud
    replicas: 2
    spread: {clusters: 2, across: zone}
    manifests:
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: backend}
      spec:
        selector: {matchLabels: {app: backend}}
        template:
          metadata: {labels: {app: backend}}
          spec:
            containers:
            - name: backend
              image: nginx:1.29
              resources: {requests: {cpu: 250m, memory: 128Mi}}
    - apiVersion: v1
      kind: Service
      metadata: {name: backend}
      spec:
        selector: {app: backend}
        ports: [{port: 80}]
  rollout: {waves: [1, "50%"], soak: 10s, onFailure: Rollback}   # in production, soak for minutes
  startDeadline: 1m   # a copy that still crashes then has failed. Pulling its image does not count
  qos:
    algorithm: Proportional
    weights: {energy: 1}
