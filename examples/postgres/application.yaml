# A PostgreSQL whose data moves with it. The Secrets db-store and db-password are not included: see README.md.
apiVersion: qonnect.io/v1alpha1
kind: Application
metadata: {name: postgres}
spec:
  components:
  - name: db
    data:
      store: db-store
      maxPause: 2m
      keepOld: 168h
      moveFor: Need
    # manifestFiles: [secrets.yaml]
    manifests:
    - apiVersion: v1
      kind: Service
      metadata: {name: db}
      spec:
        selector: {app: db}
        ports: [{name: tcp-postgres, port: 5432}]
    - apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db}
      spec:
        serviceName: db
        selector: {matchLabels: {app: db}}
        template:
          metadata: {labels: {app: db}}
          spec:
            securityContext: {runAsNonRoot: true, runAsUser: 999, runAsGroup: 999, fsGroup: 999, fsGroupChangePolicy: OnRootMismatch}
            containers:
            - name: postgres
              image: postgres:15
              env:
              - {name: PGDATA, value: /var/lib/postgresql/data/pgdata}
              - name: POSTGRES_PASSWORD
                valueFrom: {secretKeyRef: {name: db-password, key: password}}
              ports: [{containerPort: 5432}]
              readinessProbe:
                exec: {command: [pg_isready, -h, 127.0.0.1, -U, postgres]}
                periodSeconds: 2
              resources: {requests: {cpu: 250m, memory: 256Mi}}
              volumeMounts: [{name: data, mountPath: /var/lib/postgresql/data}]
        volumeClaimTemplates:
        - metadata: {name: data}
          spec:
            accessModes: [ReadWriteOnce]
            resources: {requests: {storage: 1Gi}}
