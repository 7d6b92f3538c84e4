# The rights of QONNECT in a member cluster: kubectl apply -f FILE
apiVersion: v1
kind: Namespace
metadata:
  name: qonnect-system
  labels: {app.kubernetes.io/managed-by: qonnect}
---
# The agent.
apiVersion: v1
kind: ServiceAccount
metadata: {name: qonnect-agent, namespace: qonnect-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: qonnect-agent}
rules:
# Namespaces of applications: made when absent, removed when the agent made them and they are empty.
- apiGroups: [""]
  resources: ["namespaces"]
  verbs: ["get", "create", "delete"]
# To check that a namespace is empty before removing it. Without this rule, namespaces stay.
- apiGroups: ["*"]
  resources: ["*"]
  verbs: ["list"]
# Free capacity, and the health of pods.
- apiGroups: [""]
  resources: ["nodes", "pods"]
  verbs: ["list", "watch"]
# An old pod that is not ready keeps the newest revision of its StatefulSet from starting, and is deleted.
- apiGroups: [""]
  resources: ["pods"]
  verbs: ["get", "delete"]
# The progress of rollouts.
- apiGroups: ["apps"]
  resources: ["daemonsets", "deployments", "replicasets", "statefulsets"]
  verbs: ["list", "watch"]
# Whether volumes are bound.
- apiGroups: [""]
  resources: ["persistentvolumeclaims"]
  verbs: ["list", "watch"]
# The storage classes in which the data of a moving component can get its claims.
- apiGroups: ["storage.k8s.io"]
  resources: ["storageclasses"]
  verbs: ["list"]
# Why pods fail: the messages of probes, volumes and controllers.
- apiGroups: [""]
  resources: ["events"]
  verbs: ["list"]
# The progress of Jobs.
- apiGroups: ["batch"]
  resources: ["jobs"]
  verbs: ["list", "watch"]
# A CronJob that moves here is told its last run, so that no run is doubled or skipped.
- apiGroups: ["batch"]
  resources: ["cronjobs/status"]
  verbs: ["patch"]
# Whether Camel K works here, to which registry it pushes, and what it has built.
- apiGroups: ["camel.apache.org"]
  resources: ["integrationkits", "integrationplatforms"]
  verbs: ["get", "list"]
# Why an integration has crashed, and what a Job that copies data reports, which only their logs say.
- apiGroups: [""]
  resources: ["pods/log"]
  verbs: ["get"]
# To keep KEDA from scaling a new workload to zero until one pod has become stable.
- apiGroups: ["keda.sh"]
  resources: ["scaledobjects"]
  verbs: ["get", "patch"]
# The objects of applications, which are put back when others change them.
- apiGroups: [""]
  resources: ["configmaps", "persistentvolumeclaims", "secrets", "serviceaccounts", "services"]
  verbs: ["get", "create", "patch", "delete", "list", "watch"]
# The objects of applications, which are put back when others change them.
- apiGroups: ["apps"]
  resources: ["daemonsets", "deployments", "statefulsets"]
  verbs: ["get", "create", "patch", "delete", "list", "watch"]
# The objects of applications, which are put back when others change them.
- apiGroups: ["autoscaling"]
  resources: ["horizontalpodautoscalers"]
  verbs: ["get", "create", "patch", "delete", "list", "watch"]
# The objects of applications, which are put back when others change them.
- apiGroups: ["batch"]
  resources: ["cronjobs", "jobs"]
  verbs: ["get", "create", "patch", "delete", "list", "watch"]
# The objects of applications, which are put back when others change them.
- apiGroups: ["camel.apache.org"]
  resources: ["integrations", "kamelets", "pipes"]
  verbs: ["get", "create", "patch", "delete", "list", "watch"]
# The objects of applications, which are put back when others change them.
- apiGroups: ["networking.k8s.io"]
  resources: ["ingresses", "networkpolicies"]
  verbs: ["get", "create", "patch", "delete", "list", "watch"]
# The objects of applications, which are put back when others change them.
- apiGroups: ["policy"]
  resources: ["poddisruptionbudgets"]
  verbs: ["get", "create", "patch", "delete", "list", "watch"]
# The objects of applications, which are put back when others change them.
- apiGroups: ["rbac.authorization.k8s.io"]
  resources: ["rolebindings", "roles"]
  verbs: ["get", "create", "patch", "delete", "list", "watch"]
# To remove what an earlier connectivity driver wrote.
- apiGroups: ["discovery.k8s.io"]
  resources: ["endpointslices"]
  verbs: ["get", "delete"]
# To remove what an earlier connectivity driver wrote.
- apiGroups: ["gateway.networking.k8s.io"]
  resources: ["httproutes", "grpcroutes", "gateways"]
  verbs: ["get", "delete"]
# To remove what an earlier connectivity driver wrote.
- apiGroups: ["multicluster.x-k8s.io"]
  resources: ["serviceexports"]
  verbs: ["get", "delete"]
# To remove what an earlier connectivity driver wrote.
- apiGroups: ["net.gke.io"]
  resources: ["serviceexports"]
  verbs: ["get", "delete"]
# To remove what an earlier connectivity driver wrote.
- apiGroups: ["networking.istio.io"]
  resources: ["workloadentries", "destinationrules", "virtualservices"]
  verbs: ["get", "delete"]
# For Roles of applications, such as for leader election: an agent gives only what it has.
- apiGroups: ["coordination.k8s.io"]
  resources: ["leases"]
  verbs: ["get", "list", "watch", "create", "update", "patch", "delete"]
# For Roles of applications, such as for leader election: an agent gives only what it has.
- apiGroups: [""]
  resources: ["configmaps"]
  verbs: ["update"]
# For Roles of applications, such as for leader election: an agent gives only what it has.
- apiGroups: ["", "events.k8s.io"]
  resources: ["events"]
  verbs: ["create", "patch"]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: qonnect-agent}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: qonnect-agent}
subjects:
- {kind: ServiceAccount, name: qonnect-agent, namespace: qonnect-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: qonnect-agent, namespace: qonnect-system}
rules:
# The agent's inventories, which keep it from acting on an outdated command.
- apiGroups: [""]
  resources: ["configmaps"]
  verbs: ["get", "list", "create", "update", "delete"]
# Leases through which the agent and the watchdog see that the other one runs.
- apiGroups: ["coordination.k8s.io"]
  resources: ["leases"]
  verbs: ["get", "create", "update"]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: qonnect-agent, namespace: qonnect-system}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: qonnect-agent}
subjects:
- {kind: ServiceAccount, name: qonnect-agent, namespace: qonnect-system}
---
# A token that does not expire, for a process outside the cluster; inside, it is not needed.
apiVersion: v1
kind: Secret
metadata:
  name: qonnect-agent-token
  namespace: qonnect-system
  annotations: {kubernetes.io/service-account.name: qonnect-agent}
type: kubernetes.io/service-account-token
---
# The quotas of tenants. Deleting this role deletes them too.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: qonnect-agent-quotas}
rules:
# The two objects that enforce a tenant's quota, and no others of these kinds.
- apiGroups: [""]
  resources: ["limitranges", "resourcequotas"]
  resourceNames: ["qonnect-tenant"]
  verbs: ["get", "create", "patch", "delete"]
# The default requests of other LimitRanges, and quotas that are no longer wanted.
- apiGroups: [""]
  resources: ["limitranges", "resourcequotas"]
  verbs: ["list"]
# This role owns the objects, so that they do not outlast an agent that can update them.
- apiGroups: ["rbac.authorization.k8s.io"]
  resources: ["clusterroles"]
  resourceNames: ["qonnect-agent-quotas"]
  verbs: ["get"]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: qonnect-agent-quotas}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: qonnect-agent-quotas}
subjects:
- {kind: ServiceAccount, name: qonnect-agent, namespace: qonnect-system}
---
# The watchdog, which stops exclusive components when the agent is not heard. Not needed without such.
apiVersion: v1
kind: ServiceAccount
metadata: {name: qonnect-watchdog, namespace: qonnect-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: qonnect-watchdog}
rules:
# Exclusive components are found by their label, and scaled to zero.
- apiGroups: ["apps"]
  resources: ["deployments", "statefulsets"]
  verbs: ["list", "patch"]
# The same for integrations of Camel K.
- apiGroups: ["camel.apache.org"]
  resources: ["integrations", "pipes"]
  verbs: ["list", "patch"]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: qonnect-watchdog}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: qonnect-watchdog}
subjects:
- {kind: ServiceAccount, name: qonnect-watchdog, namespace: qonnect-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: qonnect-watchdog, namespace: qonnect-system}
rules:
# Leases through which the agent and the watchdog see that the other one runs.
- apiGroups: ["coordination.k8s.io"]
  resources: ["leases"]
  verbs: ["get", "create", "update"]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: qonnect-watchdog, namespace: qonnect-system}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: qonnect-watchdog}
subjects:
- {kind: ServiceAccount, name: qonnect-watchdog, namespace: qonnect-system}
---
# A token that does not expire, for a process outside the cluster; inside, it is not needed.
apiVersion: v1
kind: Secret
metadata:
  name: qonnect-watchdog-token
  namespace: qonnect-system
  annotations: {kubernetes.io/service-account.name: qonnect-watchdog}
type: kubernetes.io/service-account-token
