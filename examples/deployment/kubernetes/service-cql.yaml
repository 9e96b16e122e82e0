# The contact point of applications: ringsim-cql.NAMESPACE.svc.cluster.local:9042 resolves to the pods that are ready.
# The service is headless, because a driver must know which node each of its connections leads to.
apiVersion: v1
kind: Service
metadata:
  name: ringsim-cql
  labels: { app: ringsim }
spec:
  clusterIP: None
  selector: { app: ringsim }
  ports:
    - { name: cql, port: 9042 }
