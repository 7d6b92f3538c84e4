# Teaches Argo CD the health of Application and Tenant resources:
#   kubectl -n argocd patch configmap argocd-cm --patch-file health.yaml
data:
  resource.customizations.health.qonnect.io_Application: |
    if obj.status == nil or obj.status.conditions == nil or obj.status.observedGeneration ~= obj.metadata.generation then
      return {status = "Progressing", message = "QONNECT has not looked at this version yet"}
    end
    local health = {Ready = "Healthy", Reconciling = "Progressing", Stalled = "Degraded"}
    for _, condition in ipairs(obj.status.conditions) do
      if condition.status == "True" and health[condition.type] ~= nil then
        return {status = health[condition.type], message = condition.reason .. ": " .. condition.message}
      end
    end
    return {status = "Progressing", message = "No condition is true"}
  resource.customizations.health.qonnect.io_Tenant: |
    if obj.status == nil or obj.status.conditions == nil or obj.status.observedGeneration ~= obj.metadata.generation then
      return {status = "Progressing", message = "QONNECT has not looked at this version yet"}
    end
    local health = {Ready = "Healthy", Reconciling = "Progressing", Stalled = "Degraded"}
    for _, condition in ipairs(obj.status.conditions) do
      if condition.status == "True" and health[condition.type] ~= nil then
        return {status = health[condition.type], message = condition.reason .. ": " .. condition.message}
      end
    end
    return {status = "Progressing", message = "No condition is true"}
