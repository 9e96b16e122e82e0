# A headless service that gives each host a stable DNS name. Names are published before a pod is ready,
# because a host must be reachable to join the ring and become ready.
apiVersion: v1
kind: Service
metadata:
  name: ringsim
  labels: { app: ringsim }
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app: ringsim }
  ports:
    - { name: cql, port: 9042 }
    - { name: messages, port: 25520 }
    - { name: streams, port: 25521 }
    - { name: admin, port: 7180 }
