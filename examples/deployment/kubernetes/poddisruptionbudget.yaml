# Allows one host at a time to be down for maintenance. With three replicas, QUORUM remains available.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: ringsim
  labels: { app: ringsim }
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app: ringsim }
