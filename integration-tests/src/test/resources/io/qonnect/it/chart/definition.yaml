# The parts of the CustomResourceDefinition that do not come from the schema of applications. See ResourceDefinition.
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
  names: {kind: Application, plural: applications, singular: application, shortNames: [qapp]}
  versions:
  - name: v1alpha1
    served: true
    storage: true
    subresources: {status: {}}
    additionalPrinterColumns:
    - {name: Ready, type: string, jsonPath: '.status.conditions[?(@.type=="Ready")].status'}
    - {name: State, type: string, jsonPath: '.status.conditions[?(@.type=="Ready")].reason'}
    - {name: Serving, type: string, jsonPath: .status.serving}
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
    - {name: Health, type: string, jsonPath: .status.health.status}
    - {name: Message, type: string, priority: 1, jsonPath: '.status.conditions[?(@.type=="Ready")].message'}
    schema:
      openAPIV3Schema:
        description: An application whose components QONNECT places on the clusters of its federation.
        type: object
        properties:
          status:
            description: What QONNECT has made of the application.
            type: object
            # without it, kstatus takes a resource that nobody has looked at for healthy
            default: {observedGeneration: -1}
            properties:
              observedGeneration: {type: integer, format: int64, description: "The generation of this resource that the status describes; -1 = none yet."}
              serving: {type: string, description: "How many components serve, such as 3/4."}
              generation: {type: integer, format: int64, description: "The application's generation in Kafka, as qonnect history lists it."}
              code: {type: string, description: "The error code with which the resource is refused, such as TENANT_HOST."}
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
                description: What the application fails to do although its components serve, such as a CronJob whose runs cannot start.
                type: array
                items: {type: string}
              pause:
                description: Set while the application is paused.
                type: object
                properties:
                  by: {type: string}
                  since: {type: string, format: date-time}
              conditions:
                description: Ready, Reconciling and Stalled, of which one is true.
                type: array
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys: [type]
                items:
                  type: object
                  required: [type, status, reason, message, lastTransitionTime]
                  properties:
                    type: {type: string}
                    status: {type: string}
                    reason: {type: string}
                    message: {type: string}
                    observedGeneration: {type: integer, format: int64}
                    lastTransitionTime: {type: string, format: date-time}
              components:
                description: The first 100 components.
                type: array
                items:
                  type: object
                  properties:
                    name: {type: string}
                    state: {type: string}
                    cluster: {type: string, description: The cluster in which it serves.}
                    why: {type: string, description: "Why that cluster was chosen, or why none can take it."}
                    health: {type: string}
                    copies: {type: string, description: "How many copies of a spread component serve, such as 2 of 3."}
                    clusters:
                      description: The clusters in which a component with a number of clusters serves. Sites are not listed.
                      type: array
                      items: {type: string}
              rollout:
                description: Set while a version is rolled out in waves, and after its roll-out has stopped.
                type: object
                properties:
                  state: {type: string, description: "Progressing, Halted or RolledBack."}
                  wave: {type: integer}
                  waves: {type: integer}
                  message: {type: string}
              published:
                description: The last record that was sent to Kafka for this resource.
                type: object
                properties:
                  generation: {type: integer, format: int64}
                  takeOver: {type: string}
                  offset: {type: integer, format: int64, description: "-1 = nothing was sent, because the resource would delete PVCs of a newer version."}
                  at: {type: string, format: date-time}
                  sealedHash: {type: string, description: "Identifies the accepted version if it has sealed values. It is keyed, so it says nothing about them."}
