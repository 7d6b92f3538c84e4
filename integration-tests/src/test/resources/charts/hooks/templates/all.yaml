apiVersion: v1
kind: Secret
metadata: {name: greeter}
stringData: {password: {{ randAlphaNum 20 | quote }}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: greeter}
spec:
  selector: {matchLabels: {app: greeter}}
  template:
    metadata: {labels: {app: greeter}}
    spec:
      containers: [{name: greeter, image: "nginx:1.29", env: [{name: GREETING, value: {{ .Values.greeting | quote }}}]}]
---
apiVersion: batch/v1
kind: Job
metadata:
  name: announce
  annotations: {helm.sh/hook: "pre-install,pre-upgrade"}
spec:
  template:
    spec:
      restartPolicy: Never
      containers: [{name: announce, image: "busybox:1.37", command: [echo, {{ .Values.greeting | quote }}]}]
