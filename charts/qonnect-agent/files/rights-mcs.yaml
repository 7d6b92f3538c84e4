---
# The connectivity driver mcs.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: qonnect-agent-connectivity}
rules:
# The endpoints that other clusters call.
- apiGroups: ["discovery.k8s.io"]
  resources: ["endpointslices"]
  verbs: ["list", "watch"]
# Objects of the driver.
- apiGroups: ["multicluster.x-k8s.io"]
  resources: ["serviceexports"]
  verbs: ["get", "create", "patch", "delete", "list", "watch"]
# The same on GKE, which has a group of its own.
- apiGroups: ["net.gke.io"]
  resources: ["serviceexports"]
  verbs: ["get", "create", "patch", "delete", "list", "watch"]
# A move waits until the import has the new cluster.
- apiGroups: ["multicluster.x-k8s.io", "net.gke.io"]
  resources: ["serviceimports"]
  verbs: ["list"]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: qonnect-agent-connectivity}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: qonnect-agent-connectivity}
subjects:
- {kind: ServiceAccount, name: qonnect-agent, namespace: qonnect-system}
