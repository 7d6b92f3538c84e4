# A chart with a web server, PostgreSQL and a migration hook. Its image is that of `./qonnect up --clusters real --data`.
apiVersion: qonnect.io/v1alpha1
kind: Application
metadata: {name: guestbook}
spec:
  source:
    chart: ./guestbook
    values: {schema: 1}
    split: true
  qos: {algorithm: Proportional, weights: {cost: 1}}
