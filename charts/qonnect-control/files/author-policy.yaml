# The gateway's mutating webhook notes who has changed a resource, as "GENERATION:USER" in the annotation qonnect.io/changed-by.
# This policy runs in the API server, so nobody can put another user's name there, not even while no gateway answers.
# A note counts only for the generation that it names, and not on a resource that Velero has just restored.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: author.qonnect.io
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - {apiGroups: [qonnect.io], apiVersions: ["*"], resources: [applications, tenants], operations: [CREATE, UPDATE]}
  variables:
    - name: note
      expression: "object.metadata.?annotations[?'qonnect.io/changed-by'].orValue('')"
    - name: prefix
      expression: "string(object.metadata.generation) + ':'"
    - name: restored
      expression: "object.metadata.generation == 1 && object.metadata.?labels[?'velero.io/restore-name'].hasValue()"
    - name: kept
      expression: >-
        oldObject != null && oldObject.metadata.generation == object.metadata.generation
        && oldObject.metadata.?annotations[?'qonnect.io/changed-by'].orValue('') == variables.note
        && !(oldObject.metadata.generation == 1 && oldObject.metadata.?labels[?'velero.io/restore-name'].hasValue())
  validations:
    - expression: >-
        !variables.note.startsWith(variables.prefix) || variables.restored || variables.kept
        || variables.note == variables.prefix + request.userInfo.username
      message: The annotation qonnect.io/changed-by names another user. QONNECT writes this annotation, so remove it from the resource.
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: author.qonnect.io
spec:
  policyName: author.qonnect.io
  validationActions: [Deny]
