# The platform team's folder. Teams have no right to these resources.
apiVersion: qonnect.io/v1alpha1
kind: Tenant
metadata:
  name: shop                # the namespace
spec:
  hosts: [shop.example.org, "*.shop.example.org"]
  quota: {components: 20, cpu: 8, memory: 16Gi, storage: 100Gi}
---
# Every namespace without a tenant of its own. Here, such a namespace can run nothing.
apiVersion: qonnect.io/v1alpha1
kind: Tenant
metadata:
  name: default.tenant
spec:
  quota: {components: 0}
