# The application of `bench moves`, which adds the clusters and the policy of the entry.
apiVersion: qonnect.io/v1alpha1
kind: Application
metadata: {name: moves}
spec:
  components:
  - name: store
    manifests:
    - apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata:
        name: store
        annotations:
          external-dns.alpha.kubernetes.io/ttl: "5"
          external-dns.kubernetes.io/ttl: "5"
      spec:
        rules:
        - host: store.moves.test
          http:
            paths:
            - {path: /, pathType: Prefix, backend: {service: {name: store, port: {number: 80}}}}
    - apiVersion: v1
      kind: Service
      metadata: {name: store}
      spec:
        selector: {app: store}
        ports: [{port: 80, targetPort: 8080}]
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: store}
      spec:
        selector:
          matchLabels: {app: store}
        template:
          metadata:
            labels: {app: store}
          spec:
            terminationGracePeriodSeconds: 1
            containers:
            - name: main
              image: busybox:1.36
              # /stock.txt is missing until the Job has filled this very pod, so users of an empty store get 404
              command:
              - sh
              - -c
              - |
                mkdir -p /tmp/w/cgi-bin; touch /tmp/w/index.html
                printf '#!/bin/sh\nhostname >/tmp/w/stock.txt; echo\n' >/tmp/w/cgi-bin/fill
                chmod +x /tmp/w/cgi-bin/fill; exec httpd -f -p 8080 -h /tmp/w
              readinessProbe:
                httpGet: {path: /, port: 8080}
                periodSeconds: 1
                timeoutSeconds: 10
              resources:
                requests: {cpu: 200m, memory: 16Mi}
    - apiVersion: batch/v1
      kind: Job
      metadata: {name: fill}
      spec:
        template:
          spec:
            restartPolicy: OnFailure
            containers:
            - name: main
              image: busybox:1.36
              command: [sh, -c, 'until timeout 2 wget -qO- http://store/cgi-bin/fill; do sleep 0.5; done']
              # a Job whose pods are ready counts as available, and this one has to be complete
              readinessProbe:
                exec: {command: ["false"]}
              resources:
                requests: {cpu: 10m, memory: 16Mi}
    - apiVersion: batch/v1
      kind: CronJob
      metadata: {name: bill}
      spec:
        schedule: "* * * * *"
        jobTemplate:
          spec:
            backoffLimit: 0
            template:
              spec:
                restartPolicy: Never
                terminationGracePeriodSeconds: 1
                containers:
                - name: main
                  image: busybox:1.36
                  command:
                  - sh
                  - -c
                  - |
                    note() { until timeout 5 wget -qO- "http://ledger/cgi-bin/note?$1,$JOB,$UID_OF_POD"; do sleep 1; done; }
                    note begun; sleep 30; note ended
                  env:
                  - name: JOB
                    valueFrom: {fieldRef: {fieldPath: "metadata.labels['batch.kubernetes.io/job-name']"}}
                  - name: UID_OF_POD
                    valueFrom: {fieldRef: {fieldPath: metadata.uid}}
                  resources:
                    requests: {cpu: 10m, memory: 16Mi}
  - name: ledger
    manifests:
    - apiVersion: v1
      kind: Service
      metadata: {name: ledger}
      spec:
        selector: {app: ledger}
        ports: [{port: 80, targetPort: 8080}]
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: ledger}
      spec:
        selector:
          matchLabels: {app: ledger}
        template:
          metadata:
            labels: {app: ledger}
          spec:
            terminationGracePeriodSeconds: 1
            containers:
            - name: main
              image: busybox:1.36
              command:
              - sh
              - -c
              - |
                mkdir -p /tmp/w/cgi-bin; touch /tmp/w/runs.txt
                printf '#!/bin/sh\necho "$QUERY_STRING" >>/tmp/w/runs.txt; echo\n' >/tmp/w/cgi-bin/note
                chmod +x /tmp/w/cgi-bin/note; exec httpd -f -p 8080 -h /tmp/w
              resources:
                requests: {cpu: 10m, memory: 16Mi}
