---
# The connectivity driver service.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: qonnect-agent-connectivity}
rules:
# The endpoints that other clusters call.
- apiGroups: ["discovery.k8s.io"]
  resources: ["endpointslices"]
  verbs: ["list", "watch"]
# Objects of the driver.
- apiGroups: ["discovery.k8s.io"]
  resources: ["endpointslices"]
  verbs: ["get", "create", "patch", "delete", "list", "watch"]
# The addresses of headless Services for kube-dns, which reads no EndpointSlices.
- apiGroups: [""]
  resources: ["endpoints"]
  verbs: ["get", "create", "patch"]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: qonnect-agent-connectivity}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: qonnect-agent-connectivity}
subjects:
- {kind: ServiceAccount, name: qonnect-agent, namespace: qonnect-system}
