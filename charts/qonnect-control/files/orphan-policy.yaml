# Kubernetes marks `kubectl delete --cascade=orphan` with the finalizer "orphan", and its garbage collector removes the mark at once.
# This policy keeps the mark until a gateway has noted it, so that a gateway which was down does not delete the application.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: orphan.applications.qonnect.io
spec:
  failurePolicy: Ignore
  matchConstraints:
    resourceRules:
      - {apiGroups: [qonnect.io], apiVersions: ["*"], resources: [applications], operations: [UPDATE]}
  matchConditions:
    - name: is-orphaned
      expression: "has(oldObject.metadata.deletionTimestamp) && has(oldObject.metadata.finalizers) && 'orphan' in oldObject.metadata.finalizers"
  validations:
    - expression: >-
        !has(object.metadata.finalizers) || 'orphan' in object.metadata.finalizers || !('qonnect.io/application' in object.metadata.finalizers)
        || (has(object.metadata.annotations) && 'qonnect.io/orphaned' in object.metadata.annotations
        && object.metadata.annotations['qonnect.io/orphaned'] == object.metadata.uid)
      message: The finalizer orphan stays until QONNECT's gateway has seen it.
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: orphan.applications.qonnect.io
spec:
  policyName: orphan.applications.qonnect.io
  validationActions: [Deny]
