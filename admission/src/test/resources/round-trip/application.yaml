# Samples for SchemaRoundTripTest. Each property of the schema needs a value other than its default,
# and a required property needs a second value that would be valid in the place of the first.
- apiVersion: qonnect.io/v1alpha1
  kind: Application
  metadata:
    name: shop
    namespace: retail
    uid: 0d2c
    labels: {team: checkout}
    annotations: {move.qonnect.io/api: paris}
  spec:
    placement:
      clusterAffinity: {clusterNames: [paris, oslo], labelSelector: {matchLabels: {country: eu}}, exclude: [rome]}
    startDeadline: 7m
    adopt: true
    hooks: Ordered
    namespaceLabels: {istio-injection: enabled, istio.io/rev: stable}
    deletionPolicy: Orphan
    qos:
      weights: {energy: 3, cost: 1, performance: 0.7, carbon: 2, latency: 5, site.uptime: 11}
      algorithm: TOPSIS
      moreIsBetter: [site.uptime]
      constraints:
      - {metric: power.node, op: lte, value: 0.3 kW, enforcement: Preferred}
      - {metric: power.idle, op: gt, value: 5 W}
      - {metric: site.uptime, op: gte, value: 0.99}
      whenUnknown: Exclude
    failover: {cluster: {tolerationSeconds: 45}, fencing: Strict}
    rescheduling: {minImprovementPercent: 12.5, cooldown: 1h30m}
    components:
    - name: web
      tier: [fog, cloud]
      replicas: 3
      placement:
        clusterAffinity: {clusterNames: [paris], labelSelector: {matchLabels: {disk: ssd}}, exclude: [bern]}
      startDeadline: 90s
      adopt: false
      serviceLevel: {latencyP95: 0.25 s, errorRate: 0.7%, window: 10m}
      connectivity:
      - {target: api, service: api, port: 80, traffic: 2 GB/h, maxLatency: 20 ms, enforcement: Preferred}
      - {target: cache, traffic: {requests: 1 GB/h, responses: 3 GB/h}}
      - {application: retail/billing, service: invoices}
      - {application: retail/stock, service: items}
      - {address: "db.example.org:5432", maxLatency: 5 ms}
      manifests:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: web}
        spec: &pods
          selector: {matchLabels: {app: web}}
          template:
            metadata: {labels: {app: web}}
            spec: {containers: [{name: main, image: nginx, resources: {requests: {cpu: 100m}}}]}
    - name: api
      tier: edge
      overrides:
      - {matchLabels: {cloud: aws}, patches: [{kind: Service, metadata: {name: api, annotations: {role: one}}}]}
      - {matchLabels: {cloud: gcp}, patches: [{kind: Service, metadata: {name: api, annotations: {role: two}}}]}
      ignoreDifferences:
      - {group: apps, kind: Deployment, name: api, jsonPointers: [/spec/minReadySeconds, /spec/paused], onMove: Reset}
      - {kind: Service, jsonPointers: [/metadata/annotations/note]}
      manifests:
      - &api
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: api}
        spec:
          selector: {matchLabels: {app: api}}
          template: {metadata: {labels: {app: api}}, spec: {containers: [{name: main, image: nginx}]}}
      - &apiService
        apiVersion: v1
        kind: Service
        metadata: {name: api}
        spec: {selector: {app: api}, ports: [{name: http, port: 80}, {name: admin, port: 81}]}
    - &cache
      name: cache
      manifests:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: cache}
        spec:
          selector: {matchLabels: {app: cache}}
          template: {metadata: {labels: {app: cache}}, spec: {containers: [{name: main, image: redis}]}}
      - {apiVersion: v1, kind: Service, metadata: {name: cache}, spec: {selector: {app: cache}, ports: [{port: 6379}]}}

- apiVersion: qonnect.io/v1alpha1
  kind: Application
  metadata: {name: tills}
  spec:
    qos: {weights: {pricing: 2, energy: 1}}
    rollout: {waves: [2, 100%, {matchLabels: {ring: last, size: large}}], maxFailures: 2%, soak: 90s, onFailure: Pause}
    components:
    - name: web
      spread: {clusters: 3, across: zone}
      connectivity: [{target: cache}, {address: "mail.example.org:25", maxLatency: 50 ms}]
      manifests: [&web {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: *pods}]
    - name: api
      tier: edge
      spread:
        clusters: All
        overrides: [{matchLabels: {size: large, open: late}, replicas: 4}, {matchLabels: {size: small}, replicas: 0}]
      manifests: [*api]
    - {<<: *cache, spread: {clusters: 2}}

- apiVersion: qonnect.io/v1alpha1
  kind: Application
  metadata: {name: portal}
  spec:
    components:
    - name: api
      entry: {policy: Stays, cluster: paris}
      overrides: [{matchLabels: {size: small}, patches: [{kind: Ingress, metadata: {name: api, annotations: {a: b}}}]}]
      manifests: &entered
      - *api
      - *apiService
      - apiVersion: networking.k8s.io/v1
        kind: Ingress
        metadata: {name: api}
        spec:
          rules:
          - host: api.example.org
            http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: api, port: {number: 80}}}}]}
    - name: web
      connectivity: [{target: api, service: api, port: 81}]
      manifests: [*web]

- apiVersion: qonnect.io/v1alpha1
  kind: Application
  metadata: {name: portal}
  spec: {components: [{name: api, entry: {policy: Follows, overlap: 7m}, manifests: *entered}]}

- apiVersion: qonnect.io/v1alpha1
  kind: Application
  metadata: {name: portal}
  spec: {components: [{name: api, entry: {policy: Follows}, manifests: *entered}]}

- apiVersion: qonnect.io/v1alpha1
  kind: Application
  metadata: {name: portal}
  spec:
    components:
    - {name: front, entry: Stays, manifests: *entered}
    - {name: reports, connectivity: [{target: cache}], manifests: [{apiVersion: apps/v1, kind: Deployment, metadata: {name: reports}, spec: *pods}]}
    - *cache
    - name: api
      manifests:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: search}
        spec:
          selector: {matchLabels: {app: search}}
          template: {metadata: {labels: {app: search}}, spec: {containers: [{name: main, image: solr}]}}
      - {apiVersion: v1, kind: Service, metadata: {name: search}, spec: {selector: {app: search}, ports: [{port: 80}]}}

- apiVersion: qonnect.io/v1alpha1
  kind: Application
  metadata: {name: archive}
  spec:
    components:
    - name: db
      data: {store: keys, maxPause: 90s, keepOld: 2d, moveFor: Gain}
      manifests: &stateful
      - apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: files}
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: db}
        spec:
          selector: {matchLabels: {app: db}}
          template:
            metadata: {labels: {app: db}}
            spec:
              containers: [{name: main, image: postgres, volumeMounts: [{name: files, mountPath: /data}]}]
              volumes: [{name: files, persistentVolumeClaim: {claimName: files}}]

- apiVersion: qonnect.io/v1alpha1
  kind: Application
  metadata: {name: archive}
  spec: {components: [{name: db, data: {store: other-keys}, manifests: *stateful}]}

- apiVersion: qonnect.io/v1alpha1
  kind: Application
  metadata: {name: archive}
  spec: {claims: {files: Disposable}, components: [{name: db, manifests: *stateful}]}

- apiVersion: qonnect.io/v1alpha1
  kind: Application
  metadata: {name: night}
  spec:
    components:
    - name: report
      run: {finishBy: 8h, takes: 2h, countedFrom: "2030-01-01T18:00:00Z"}
      manifests: &job
      - {apiVersion: batch/v1, kind: Job, metadata: {name: report}, spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: report}]}}}}

- apiVersion: qonnect.io/v1alpha1
  kind: Application
  metadata: {name: night}
  spec: {components: [{name: report, run: {finishBy: 9h, takes: 1h}, manifests: *job}]}

- apiVersion: qonnect.io/v1alpha1
  kind: Application
  metadata: {name: night}
  spec: {components: [{name: report, run: {finishBy: "2030-01-02T06:00:00Z", takes: 1h}, manifests: *job}]}
