# Who wrote what, and for the agent what it sent; the control plane's own bookkeeping is left out.
apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
# a test of a command that must only read uses this account
- level: Metadata
  users: ["system:serviceaccount:default:audited"]
- level: None
  verbs: [get, list, watch]
- level: None
  resources:
  - {group: "", resources: [events]}
  - {group: events.k8s.io, resources: [events]}
  - {group: coordination.k8s.io, resources: [leases]}
- level: Request
  users: [qonnect-agent]
- level: Metadata
