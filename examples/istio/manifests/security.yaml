apiVersion: security.istio.io/v1
kind: PeerAuthentication
metadata: {name: default}
spec:
  mtls: {mode: STRICT}
---
apiVersion: security.istio.io/v1
kind: AuthorizationPolicy
metadata: {name: deny-all}
spec: {}
---
apiVersion: security.istio.io/v1
kind: AuthorizationPolicy
metadata: {name: productpage}
spec:
  selector:
    matchLabels: {app: productpage}
  rules:
  - {}
---
apiVersion: security.istio.io/v1
kind: AuthorizationPolicy
metadata: {name: details}
spec:
  selector:
    matchLabels: {app: details}
  rules:
  - from:
    - source:
        principals: [cluster.local/ns/bookinfo/sa/productpage]
---
apiVersion: security.istio.io/v1
kind: AuthorizationPolicy
metadata: {name: reviews}
spec:
  selector:
    matchLabels: {app: reviews}
  rules:
  - from:
    - source:
        principals: [cluster.local/ns/bookinfo/sa/productpage]
---
apiVersion: security.istio.io/v1
kind: AuthorizationPolicy
metadata: {name: ratings}
spec:
  selector:
    matchLabels: {app: ratings}
  rules:
  - from:
    - source:
        principals: [cluster.local/ns/bookinfo/sa/reviews]
