# The configuration shared by all hosts. Per-host values come from the pod's environment variables.
apiVersion: v1
kind: ConfigMap
metadata:
  name: ringsim
  labels: { app: ringsim }
data:
  host.conf: |
    ringsim.host {
      cluster-name = "Shop"
      name = ${POD_NAME}
      # Drivers find the pod's current IP address in system.peers.
      listen-address = ${POD_NAME}".ringsim."${POD_NAMESPACE}".svc.cluster.local"
      bind-address = "0.0.0.0"
      port = 25520
      stream-port = 25521
      # Each further node of a pod would use the next port, which the NetworkPolicy would have to allow.
      cql-port = 9042
      nodes = 1
      # The ring is founded when the first three pods have met. Later pods bootstrap.
      seeds = [
        "ringsim-0.ringsim."${POD_NAMESPACE}".svc.cluster.local:25520"
        "ringsim-1.ringsim."${POD_NAMESPACE}".svc.cluster.local:25520"
        "ringsim-2.ringsim."${POD_NAMESPACE}".svc.cluster.local:25520"
      ]
      # Also with fewer seeds, so that one seed on an empty volume founds no second ring. Once the ring exists, manual
      # extends that to all seeds.
      initial-hosts = 3
      # A subdirectory, because the root of a volume can contain other files, such as lost+found.
      data-directory = "/var/lib/ringsim/data"
      # One rack per host, so that no pod holds two replicas of the same data.
      rack = ${POD_NAME}
      # The default. Delivers the writes that hints have missed, and releases tombstones for compaction.
      repair-interval = 1d
      keyspaces.shop { replication { class = NetworkTopologyStrategy, dc1 = 3 }, tables = [orders] }

      # Kubernetes updates these files when the Secret changes, and the host reloads the secret and the certificate.
      internode-tls.secret-file = "/run/secrets/ringsim/ring-secret"
      cql-users = "/run/secrets/ringsim/users.properties"
      cql-tls { certificates = "/run/secrets/ringsim/host.pem", key = "/run/secrets/ringsim/host.key" }
      admin {
        address = "0.0.0.0"
        port = 7180
        token-file = "/run/secrets/ringsim/token"
        tls = ${ringsim.host.cql-tls}
      }
    }
