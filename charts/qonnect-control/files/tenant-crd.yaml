# Unknown fields are kept, so that a misspelt limit is refused with a hint instead of being dropped.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: tenants.qonnect.io
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
spec:
  group: qonnect.io
  scope: Cluster
  names: {kind: Tenant, plural: tenants, singular: tenant, shortNames: [qtenant]}
  versions:
  - name: v1alpha1
    served: true
    storage: true
    subresources: {status: {}}
    additionalPrinterColumns:
    - {name: Ready, type: string, jsonPath: '.status.conditions[?(@.type=="Ready")].status'}
    - {name: State, type: string, jsonPath: '.status.conditions[?(@.type=="Ready")].reason'}
    - {name: Components, type: string, jsonPath: .status.summary.components}
    - {name: CPU, type: string, jsonPath: .status.summary.cpu}
    - {name: Memory, type: string, jsonPath: .status.summary.memory}
    - {name: Storage, type: string, jsonPath: .status.summary.storage}
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
    - {name: Enforce, type: boolean, priority: 1, jsonPath: .spec.quota.enforce}
    - {name: Message, type: string, priority: 1, jsonPath: '.status.conditions[?(@.type=="Ready")].message'}
    schema:
      openAPIV3Schema:
        description: >-
          The limits of the applications in the namespace of the same name. The tenant named default.tenant limits every
          namespace that has none of its own.
        type: object
        properties:
          spec:
            description: What the applications of the namespace may use.
            type: object
            default: {}
            x-kubernetes-preserve-unknown-fields: true
            properties:
              clusters:
                description: The clusters that the applications may use. Without a list, all.
                type: array
                items: {type: string}
              podSecurity:
                description: The Pod Security Standard that their manifests must meet, baseline (the default) or restricted.
                type: string
              hosts:
                description: The host names that they may serve; *.NAME stands for all below one. Without a list, none.
                type: array
                items: {type: string}
              kinds:
                description: Further custom kinds that they may use, as Kind.group.
                type: array
                items: {type: string}
              quota:
                description: The most that all applications may request together. What is left out has no limit.
                type: object
                default: {}
                x-kubernetes-preserve-unknown-fields: true
                properties:
                  components:
                    description: The number of components.
                    type: integer
                  cpu:
                    description: The CPU that pods request, such as 8 or 500m.
                    x-kubernetes-preserve-unknown-fields: true
                  memory:
                    description: The memory that pods request, such as 16Gi.
                    x-kubernetes-preserve-unknown-fields: true
                  storage:
                    description: The storage that PersistentVolumeClaims request, such as 100Gi.
                    x-kubernetes-preserve-unknown-fields: true
                  enforce:
                    description: Whether the member clusters also enforce the quota where pods start.
                    type: boolean
                    default: true
                  rolloutRoom:
                    description: The room for roll-outs that an enforced quota leaves, such as 25%.
                    type: string
              allow:
                description: Names that extend the built-in lists of what a tenant may use. A name may end with *, or be * alone.
                type: object
                x-kubernetes-preserve-unknown-fields: true
                properties:
                  priorityClasses:
                    description: Priority classes of pods.
                    type: array
                    items: {type: string}
                  runtimeClasses:
                    description: Runtime classes of pods.
                    type: array
                    items: {type: string}
                  tolerations:
                    description: Keys of the taints that pods may tolerate.
                    type: array
                    items: {type: string}
                  storageClasses:
                    description: Storage classes of PersistentVolumeClaims.
                    type: array
                    items: {type: string}
                  volumes:
                    description: PersistentVolumes that PersistentVolumeClaims may name.
                    type: array
                    items: {type: string}
                  annotations:
                    description: Keys of annotations that controllers act on.
                    type: array
                    items: {type: string}
                  namespaces:
                    description: Other namespaces that routes and selectors may name.
                    type: array
                    items: {type: string}
                  destinations:
                    description: Host names outside the cluster that routes may lead to.
                    type: array
                    items: {type: string}
                  fields:
                    description: Fields that are otherwise refused, as the refusal names them.
                    type: array
                    items: {type: string}
              deletionPolicy:
                description: >-
                  What deleting this resource does. Delete removes the limits at once, and Orphan keeps them without an owner.
                  Without a policy, the deletion waits until the limits apply to no application, and then removes them.
                type: string
          status:
            description: The limits that are in force, and their use.
            type: object
            # without it, kstatus takes a resource that nobody has looked at for healthy
            default: {observedGeneration: -1}
            properties:
              observedGeneration: {type: integer, format: int64, description: "The generation of this resource that the status describes; -1 = none yet."}
              code: {type: string, description: "The error code with which the resource is refused, such as TENANT_OWNED."}
              hard:
                description: The quota that is in force.
                type: object
                additionalProperties: {type: string}
              used:
                description: What the namespace's applications request.
                type: object
                additionalProperties: {type: string}
              summary:
                description: Use and quota in one text, for the columns of kubectl get.
                type: object
                additionalProperties: {type: string}
              warnings:
                description: Probable mistakes, such as a cluster that does not exist, or a host that another tenant has.
                type: array
                items: {type: string}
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
              published:
                description: The last record that was sent to Kafka for this resource.
                type: object
                properties:
                  generation: {type: integer, format: int64}
                  takeOver: {type: string}
                  offset: {type: integer, format: int64}
                  at: {type: string, format: date-time}
