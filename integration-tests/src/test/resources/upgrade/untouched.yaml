# Has what an upgrade could restart: a Secret and a ConfigMap as environment, a CronJob, and calls between two tiers.
apiVersion: qonnect.io/v1alpha1
kind: Application
metadata: {name: untouched}
spec:
  components:
  - name: front
    tier: edge
    manifests:
    - {apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {PASSWORD: only-for-this-test}}
    - {apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {BACK: "http://back"}}
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: front}
      spec:
        selector: {matchLabels: {app: front}}
        template:
          metadata: {labels: {app: front}}
          spec:
            containers:
            - name: main
              image: busybox:1.36
              command: [httpd, -f, -p, "8080"]
              envFrom: [{secretRef: {name: login}}, {configMapRef: {name: settings}}]
    - apiVersion: batch/v1
      kind: CronJob
      metadata: {name: report}
      spec:
        schedule: 0 0 29 2 *
        jobTemplate:
          spec:
            template:
              spec:
                restartPolicy: Never
                containers:
                - {name: main, image: "busybox:1.36", command: ["true"], envFrom: [{secretRef: {name: login}}]}
  - name: back
    tier: fog
    manifests:
    - apiVersion: v1
      kind: Service
      metadata: {name: back}
      spec:
        selector: {app: back}
        ports: [{port: 80, targetPort: 8080}]
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: back}
      spec:
        selector: {matchLabels: {app: back}}
        template:
          metadata: {labels: {app: back}}
          spec:
            containers:
            - {name: main, image: "busybox:1.36", command: [httpd, -f, -p, "8080"]}
