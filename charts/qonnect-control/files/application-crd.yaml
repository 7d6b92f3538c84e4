# Generated from kb-topics/schemas/application.schema.json by GeneratedFilesTest.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: applications.qonnect.io
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
spec:
  group: qonnect.io
  scope: Namespaced
  names:
    kind: Application
    plural: applications
    singular: application
    shortNames:
    - qapp
  versions:
  - name: v1alpha1
    served: true
    storage: true
    subresources:
      status: {}
    additionalPrinterColumns:
    - name: Ready
      type: string
      jsonPath: .status.conditions[?(@.type=="Ready")].status
    - name: State
      type: string
      jsonPath: .status.conditions[?(@.type=="Ready")].reason
    - name: Serving
      type: string
      jsonPath: .status.serving
    - name: Age
      type: date
      jsonPath: .metadata.creationTimestamp
    - name: Health
      type: string
      jsonPath: .status.health.status
    - name: Message
      type: string
      priority: 1
      jsonPath: .status.conditions[?(@.type=="Ready")].message
    schema:
      openAPIV3Schema:
        description: An application whose components QONNECT places on the clusters of its federation.
        type: object
        properties:
          status:
            description: What QONNECT has made of the application.
            type: object
            default:
              observedGeneration: -1
            properties:
              observedGeneration:
                type: integer
                format: int64
                description: The generation of this resource that the status describes; -1 = none yet.
              serving:
                type: string
                description: How many components serve, such as 3/4.
              generation:
                type: integer
                format: int64
                description: The application's generation in Kafka, as qonnect history lists it.
              code:
                type: string
                description: The error code with which the resource is refused, such as TENANT_HOST.
              health:
                description: Whether the application serves its users.
                type: object
                properties:
                  status:
                    type: string
                    description: Up, Degraded or Down.
                  cause:
                    type: string
                  since:
                    type: string
                    format: date-time
                  reason:
                    type: string
              activity:
                type: string
                description: What is being done with its components, such as Moving; absent = nothing.
              undoneWork:
                description: What the application fails to do although its components serve, such as a CronJob whose runs
                  cannot start.
                type: array
                items:
                  type: string
              pause:
                description: Set while the application is paused.
                type: object
                properties:
                  by:
                    type: string
                  since:
                    type: string
                    format: date-time
              conditions:
                description: Ready, Reconciling and Stalled, of which one is true.
                type: array
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - type
                items:
                  type: object
                  required:
                  - type
                  - status
                  - reason
                  - message
                  - lastTransitionTime
                  properties:
                    type:
                      type: string
                    status:
                      type: string
                    reason:
                      type: string
                    message:
                      type: string
                    observedGeneration:
                      type: integer
                      format: int64
                    lastTransitionTime:
                      type: string
                      format: date-time
              components:
                description: The first 100 components.
                type: array
                items:
                  type: object
                  properties:
                    name:
                      type: string
                    state:
                      type: string
                    cluster:
                      type: string
                      description: The cluster in which it serves.
                    why:
                      type: string
                      description: Why that cluster was chosen, or why none can take it.
                    health:
                      type: string
                    copies:
                      type: string
                      description: How many copies of a spread component serve, such as 2 of 3.
                    clusters:
                      description: The clusters in which a component with a number of clusters serves. Sites are not listed.
                      type: array
                      items:
                        type: string
              rollout:
                description: Set while a version is rolled out in waves, and after its roll-out has stopped.
                type: object
                properties:
                  state:
                    type: string
                    description: Progressing, Halted or RolledBack.
                  wave:
                    type: integer
                  waves:
                    type: integer
                  message:
                    type: string
              published:
                description: The last record that was sent to Kafka for this resource.
                type: object
                properties:
                  generation:
                    type: integer
                    format: int64
                  takeOver:
                    type: string
                  offset:
                    type: integer
                    format: int64
                    description: -1 = nothing was sent, because the resource would delete PVCs of a newer version.
                  at:
                    type: string
                    format: date-time
                  sealedHash:
                    type: string
                    description: Identifies the accepted version if it has sealed values. It is keyed, so it says nothing
                      about them.
          spec:
            type: object
            x-kubernetes-preserve-unknown-fields: true
            properties:
              components:
                type: array
                items:
                  type: object
                  x-kubernetes-preserve-unknown-fields: true
                  properties:
                    name:
                      type: string
                    tier:
                      description: Tiers in order of preference; any or absent = every tier.
                      x-kubernetes-preserve-unknown-fields: true
                    replicas:
                      description: Of each of its Deployments and StatefulSets; when absent, each has those of its manifest.
                      type: integer
                    spread:
                      description: Runs the component in several clusters at once. Its replicas count for each cluster.
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                      properties:
                        clusters:
                          description: A number from 1 to 8 for the best clusters, or All for every cluster that tier and
                            placement allow, future ones too.
                          x-kubernetes-preserve-unknown-fields: true
                        across:
                          description: 'With a number: the key of a cluster label, such as zone, whose value differs between
                            the chosen clusters.'
                          type: string
                        overrides:
                          description: 'With All: other replicas for the sites with certain labels. The first match counts.'
                          type: array
                          items:
                            type: object
                            x-kubernetes-preserve-unknown-fields: true
                            properties:
                              matchLabels:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              replicas:
                                type: integer
                    manifests:
                      description: Kubernetes objects.
                      type: array
                      items:
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                    connectivity:
                      description: The components it consumes, and the addresses that it should be close to.
                      type: array
                      items:
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                        properties:
                          target:
                            type: string
                          application:
                            description: 'Another application whose Service it calls: name, or namespace/name.'
                            type: string
                          address:
                            description: HOST:PORT outside the application, such as a broker. Agents measure the round trip
                              to it.
                            type: string
                          service:
                            type: string
                          port:
                            type: integer
                          traffic:
                            description: 'The data that the calls to a target carry, such as 20 GB/day: half in each direction,
                              or requests and responses apart.'
                            x-kubernetes-preserve-unknown-fields: true
                          maxLatency:
                            description: The longest round trip between the clusters of both components, or to the address,
                              with its unit, such as 20 ms.
                            type: string
                          enforcement:
                            description: 'Of maxLatency. Preferred: it is broken only where no place in the tier keeps it.
                              One of Required, Preferred.'
                            type: string
                    placement:
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                      properties:
                        clusterAffinity:
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                          properties:
                            clusterNames:
                              type: array
                              items:
                                type: string
                            labelSelector:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                              properties:
                                matchLabels:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                            exclude:
                              type: array
                              items:
                                type: string
                    startDeadline:
                      description: 'How long a component may take to become Available in a cluster before another one is tried:
                        a span of time with its unit, at least 1 s. When absent: the longest progressDeadlineSeconds of its
                        manifests, else 10 minutes.'
                      type: string
                    adopt:
                      description: Take over objects of the same names that somebody else made, with their pods.
                      type: boolean
                    run:
                      description: Lets a component of Jobs wait for the best time before a deadline.
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                      properties:
                        finishBy:
                          description: A time such as 2030-01-31T06:00:00Z, or a duration from publishing such as 8h.
                          type: string
                        takes:
                          description: How long the Jobs run at most, such as 2h.
                          type: string
                        countedFrom:
                          description: 'The time from which a duration under finishBy counts. When absent: the time of publishing.'
                          type: string
                    entry:
                      description: What the component's Ingresses, routes and load balancers do when it moves.
                      x-kubernetes-preserve-unknown-fields: true
                    data:
                      description: Lets the data in the component's PVCs move with it, through an object store. Adding it
                        restarts the pods once.
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                      properties:
                        store:
                          description: The name of a Secret with the keys RESTIC_REPOSITORY, RESTIC_PASSWORD, AWS_ACCESS_KEY_ID
                            and AWS_SECRET_ACCESS_KEY.
                          type: string
                        maxPause:
                          description: The longest time for which a move may stop the component, with its unit; at least 1s.
                          type: string
                        keepOld:
                          description: 'How long the old PVCs and the snapshots stay after a move: a span of time with its
                            unit.'
                          x-kubernetes-preserve-unknown-fields: true
                        moveFor:
                          description: 'Need: only a drain, a constraint or an affinity moves the data. Gain: a better score
                            does too, if it pays for the move. One of Need, Gain.'
                          type: string
                    serviceLevel:
                      description: What the users of the component must get. When its readings miss a limit for a whole window,
                        it tries the next best cluster, once.
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                      properties:
                        latencyP95:
                          description: The highest allowed value of the readings service.latency.p95, with its unit, such
                            as 200ms.
                          type: string
                        errorRate:
                          description: The highest allowed value of the readings service.errors, such as 1%.
                          type: string
                        window:
                          description: A span of time with its unit, from 10s to 6h.
                          type: string
                    overrides:
                      description: Patches for clusters with certain declared labels. The first match counts.
                      type: array
                      items:
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                        properties:
                          matchLabels:
                            type: object
                            x-kubernetes-preserve-unknown-fields: true
                          patches:
                            description: 'Parts of manifests, each with kind and metadata.name: annotations, images, literal
                              variables and the data of ConfigMaps.'
                            type: array
                            items:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                    ignoreDifferences:
                      description: Fields that QONNECT sets when it creates an object, and then leaves to others.
                      type: array
                      items:
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                        properties:
                          group:
                            description: Has no effect. It is accepted so that an entry can be copied from Argo CD.
                            type: string
                          kind:
                            description: The kind of the objects.
                            type: string
                          name:
                            description: 'The name of the object. When absent: all objects of the kind in the component.'
                            type: string
                          jsonPointers:
                            description: The fields, such as /spec/replicas.
                            type: array
                            items:
                              type: string
                          onMove:
                            description: 'What a planned move does while a field differs from the manifest: Wait, or Reset
                              the field in the new cluster. One of Wait, Reset.'
                            type: string
              placement:
                description: For components without their own.
                type: object
                x-kubernetes-preserve-unknown-fields: true
                properties:
                  clusterAffinity:
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                    properties:
                      clusterNames:
                        type: array
                        items:
                          type: string
                      labelSelector:
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                        properties:
                          matchLabels:
                            type: object
                            x-kubernetes-preserve-unknown-fields: true
                      exclude:
                        type: array
                        items:
                          type: string
              startDeadline:
                description: For components without their own.
                type: string
              adopt:
                description: For components without their own.
                type: boolean
              claims:
                description: 'What the data in a PersistentVolumeClaim means for moves, by the PVC''s name or by its beginning
                  and *. Pinned, the default: the components that use the PVC stay with it. SameEverywhere: the PVC leads
                  to the same data in every cluster. Disposable: the data may be lost.'
                type: object
                x-kubernetes-preserve-unknown-fields: true
              hooks:
                description: Runs the hooks of Helm and Argo CD in their stages, once for each installation or upgrade. Without
                  it, they are ordinary objects. One of Ordered.
                type: string
              namespaceLabels:
                description: Labels that the namespace gets in every cluster, by which Istio gives pods its proxy.
                type: object
                x-kubernetes-preserve-unknown-fields: true
                properties:
                  istio-injection:
                    description: Whether the default revision injects its proxy. One of enabled, disabled.
                    type: string
                  istio.io/rev:
                    description: The revision or tag that injects its proxy.
                    type: string
              deletionPolicy:
                description: 'What deleting the Application resource in a hub does: Delete deletes the application, Orphan
                  leaves it running without an owner. One of Delete, Orphan.'
                type: string
              rollout:
                description: 'The waves in which a new version reaches the copies of components with spread. When absent:
                  all copies get it at once.'
                type: object
                x-kubernetes-preserve-unknown-fields: true
                properties:
                  waves:
                    description: 'How many copies of each component have the version after each wave: a number, or a share
                      such as 25%. A wave with matchLabels takes the clusters with these declared labels, which no earlier
                      number or share takes. A last wave takes the rest.'
                    type: array
                    items:
                      x-kubernetes-preserve-unknown-fields: true
                  soak:
                    description: 'How long the copies of a wave must be Available before the next wave begins: a span of time
                      with its unit.'
                    x-kubernetes-preserve-unknown-fields: true
                  maxFailures:
                    description: 'How many copies of each component may fail with a version: a number, or a share such as
                      2%. Sites in trouble of their own do not count.'
                    x-kubernetes-preserve-unknown-fields: true
                  onFailure:
                    description: 'What follows when a copy fails with the version. Rollback: the updated copies go back to
                      the last complete version. Pause: they keep the version, and no others get it. One of Rollback, Pause.'
                    type: string
              qos:
                type: object
                x-kubernetes-preserve-unknown-fields: true
                properties:
                  weights:
                    description: 'At least one above 0; normalised to the sum 1. When absent: energy, cost and performance,
                      equally.'
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                    properties:
                      energy:
                        type: number
                      cost:
                        type: number
                      pricing:
                        description: Another name for cost.
                        type: number
                      performance:
                        type: number
                      carbon:
                        type: number
                      latency:
                        type: number
                  algorithm:
                    description: One of Borda, WeightedSum, TOPSIS, Proportional.
                    type: string
                  moreIsBetter:
                    description: Metrics of your own of which more is better.
                    type: array
                    items:
                      type: string
                  constraints:
                    type: array
                    items:
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                      properties:
                        metric:
                          description: A built-in metric, or one of your own.
                          type: string
                        op:
                          description: One of lt, lte, gt, gte.
                          type: string
                        value:
                          description: With its unit, such as 3 W, 0.40 EUR/h, 5 Gbit/s, 4Gi.
                          x-kubernetes-preserve-unknown-fields: true
                        enforcement:
                          description: 'Preferred: a cluster that keeps it comes first, and one that does not is taken where
                            no other is left. One of Required, Preferred.'
                          type: string
                  whenUnknown:
                    description: One of Exclude, Penalize, Ignore.
                    type: string
              failover:
                type: object
                x-kubernetes-preserve-unknown-fields: true
                properties:
                  cluster:
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                    properties:
                      tolerationSeconds:
                        description: How long a lost cluster is tolerated before failover.
                        type: integer
                  fencing:
                    description: 'Strict: a component never runs twice. It starts elsewhere only when its old copy has surely
                      stopped; its pods are those of Deployments and StatefulSets without autoscaler. One of None, Strict.'
                    type: string
              rescheduling:
                type: object
                x-kubernetes-preserve-unknown-fields: true
                properties:
                  minImprovementPercent:
                    type: number
                  cooldown:
                    description: A span of time with its unit.
                    x-kubernetes-preserve-unknown-fields: true
