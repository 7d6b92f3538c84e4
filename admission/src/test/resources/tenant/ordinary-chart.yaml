# The habits of charts for databases, websites and brokers: empty settings, the own namespace written out, open
# NetworkPolicies, a Role for finding peers, and annotations for Prometheus and the ingress controller.
apiVersion: v1
kind: ServiceAccount
metadata: {name: store, namespace: shop}
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: store-peers}
rules:
  - {apiGroups: [""], resources: [endpoints], verbs: [get]}
  - {apiGroups: [""], resources: [events], verbs: [create]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: store-peers}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: store-peers}
subjects: [{kind: ServiceAccount, name: store}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: store}
spec:
  podSelector: {matchLabels: {app: store}}
  policyTypes: [Ingress, Egress]
  egress: [{}]
  ingress:
    - from: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: monitoring}}}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: store}
spec: {maxUnavailable: 1, selector: {matchLabels: {app: store}}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: uploads, annotations: {helm.sh/resource-policy: keep}}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}
---
apiVersion: v1
kind: Service
metadata:
  name: store-peers
  annotations: {service.alpha.kubernetes.io/tolerate-unready-endpoints: "true"}
spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: store}, ports: [{port: 5432}]}
---
apiVersion: v1
kind: Service
metadata:
  name: store
  annotations: {prometheus.io/scrape: "true", prometheus.io/port: "9187"}
spec:
  type: LoadBalancer
  externalTrafficPolicy: Cluster
  loadBalancerSourceRanges: []
  sessionAffinity: None
  selector: {app: store}
  ports: [{name: http, port: 80, nodePort: null}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: store}
spec:
  serviceName: store-peers
  selector: {matchLabels: {app: store}}
  template:
    metadata:
      labels: {app: store}
      annotations: {checksum/config: 0a1b, prometheus.io/scrape: "true"}
    spec:
      serviceAccountName: store
      hostNetwork: false
      hostIPC: false
      priorityClassName: ""
      tolerations: []
      enableServiceLinks: true
      hostAliases: [{ip: 127.0.0.1, hostnames: [status.localhost]}]
      securityContext: {fsGroup: 1001, sysctls: []}
      affinity:
        podAffinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 1
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                namespaces: [shop]
                labelSelector: {matchLabels: {app: store}}
      containers: [{name: store, image: store, resources: {requests: {cpu: 100m, memory: 128Mi}}}]
      volumes:
        - {name: shm, emptyDir: {medium: Memory}}
        - {name: uploads, persistentVolumeClaim: {claimName: uploads}}
        - {name: passwords, projected: {sources: [{secret: {name: store}}]}}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 8Gi}}}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: store
  annotations: {kubernetes.io/tls-acme: "true", nginx.ingress.kubernetes.io/proxy-body-size: 64m}
spec:
  ingressClassName: nginx
  tls: [{hosts: [shop.example.org], secretName: store-tls}]
  rules:
    - host: shop.example.org
      http:
        paths: [{path: /, pathType: ImplementationSpecific, backend: {service: {name: store, port: {name: http}}}}]
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata: {name: store}
spec:
  namespaceSelector: {matchNames: [shop]}
  selector: {matchLabels: {app: store}}
  endpoints: [{port: http, interval: 30s}]
