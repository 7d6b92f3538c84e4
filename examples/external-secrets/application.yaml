# The password stays in a vault. Kafka has only its name. What the members need: docs/reference/credentials.md, "Secrets".
apiVersion: qonnect.io/v1alpha1
kind: Application
metadata: {name: ledger}
spec:
  components:
  - name: web
    manifests:
    - apiVersion: external-secrets.io/v1
      kind: ExternalSecret
      metadata: {name: database}
      spec:
        refreshInterval: 1h
        secretStoreRef: {kind: ClusterSecretStore, name: vault}
        target: {name: database}
        data:
        - secretKey: password
          remoteRef: {key: ledger/database-password}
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
              volumeMounts: [{name: database, mountPath: /etc/database, readOnly: true}]
            volumes: [{name: database, secret: {secretName: database}}]
