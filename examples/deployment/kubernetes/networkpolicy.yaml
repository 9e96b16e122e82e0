# Rejects all connections to the hosts except these. The kubelet's probes are always allowed.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: ringsim
  labels: { app: ringsim }
spec:
  podSelector:
    matchLabels: { app: ringsim }
  policyTypes: [Ingress]
  ingress:
    # Other hosts: messages, streams, and CQL for ringsim cql.
    - from:
        - podSelector:
            matchLabels: { app: ringsim }
      ports:
        - { protocol: TCP, port: 25520 }
        - { protocol: TCP, port: 25521 }
        - { protocol: TCP, port: 9042 }
    # Applications in this namespace. Add a namespaceSelector for those in other namespaces.
    - from:
        - podSelector:
            matchLabels: { ringsim-client: "true" }
      ports:
        - { protocol: TCP, port: 9042 }
    # Prometheus.
    - from:
        - namespaceSelector:
            matchLabels: { kubernetes.io/metadata.name: monitoring }
      ports:
        - { protocol: TCP, port: 7180 }
