---
# The connectivity driver istio.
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
# Objects of the driver.
- apiGroups: ["networking.istio.io"]
  resources: ["workloadentries"]
  verbs: ["get", "create", "patch", "delete", "list", "watch"]
# Objects of the driver.
- apiGroups: ["networking.istio.io"]
  resources: ["destinationrules"]
  verbs: ["get", "create", "patch", "delete", "list", "watch"]
# Objects of the driver.
- apiGroups: ["gateway.networking.k8s.io"]
  resources: ["gateways"]
  verbs: ["get", "create", "patch", "delete", "list", "watch"]
# The entries, routes and policies of applications.
- apiGroups: ["gateway.networking.k8s.io"]
  resources: ["gateways", "grpcroutes", "httproutes", "tcproutes", "tlsroutes"]
  verbs: ["get", "create", "patch", "delete", "list", "watch"]
# The entries, routes and policies of applications.
- apiGroups: ["networking.istio.io"]
  resources: ["gateways", "proxyconfigs", "serviceentries", "sidecars", "virtualservices"]
  verbs: ["get", "create", "patch", "delete", "list", "watch"]
# The entries, routes and policies of applications.
- apiGroups: ["security.istio.io"]
  resources: ["authorizationpolicies", "peerauthentications", "requestauthentications"]
  verbs: ["get", "create", "patch", "delete", "list", "watch"]
# The entries, routes and policies of applications.
- apiGroups: ["telemetry.istio.io"]
  resources: ["telemetries"]
  verbs: ["get", "create", "patch", "delete", "list", "watch"]
# To change the labels by which a namespace asks for Istio's proxy.
- apiGroups: [""]
  resources: ["namespaces"]
  verbs: ["patch"]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: qonnect-agent-connectivity}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: qonnect-agent-connectivity}
subjects:
- {kind: ServiceAccount, name: qonnect-agent, namespace: qonnect-system}
