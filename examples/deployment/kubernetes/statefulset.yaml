# The hosts. A recreated pod keeps its name and data directory, and its nodes restart with a higher generation.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: ringsim
  labels: { app: ringsim }
spec:
  serviceName: ringsim
  replicas: 3
  # Start all pods together: no seed is ready before all seeds have met and founded the ring.
  podManagementPolicy: Parallel
  selector:
    matchLabels: { app: ringsim }
  template:
    metadata:
      labels: { app: ringsim }
    spec:
      # Allows time to drain (at most 90 s) and then leave the cluster.
      terminationGracePeriodSeconds: 180
      automountServiceAccountToken: false
      # The variables of service links start with RINGSIM_, like those of the command.
      enableServiceLinks: false
      securityContext:
        runAsUser: 10001
        runAsGroup: 10001
        runAsNonRoot: true
        fsGroup: 10001
        # Otherwise each mount would make the data files readable by the group.
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: { app: ringsim }
      containers:
        - name: ringsim
          image: ringsim:latest
          imagePullPolicy: IfNotPresent
          args: ["node", "--config", "/etc/ringsim/host.conf"]
          env:
            - name: POD_NAME
              valueFrom: { fieldRef: { fieldPath: metadata.name } }
            - name: POD_NAMESPACE
              valueFrom: { fieldRef: { fieldPath: metadata.namespace } }
            # The certificate authority for ringsim status and ringsim admin.
            - name: RINGSIM_TRUST
              value: /run/secrets/ringsim/ca.pem
          ports:
            - { name: cql, containerPort: 9042 }
            - { name: messages, containerPort: 25520 }
            - { name: streams, containerPort: 25521 }
            - { name: admin, containerPort: 7180 }
          # A host may need to replay its commit logs before it responds.
          startupProbe:
            httpGet: { path: /alive, port: admin, scheme: HTTPS }
            timeoutSeconds: 5
            periodSeconds: 5
            failureThreshold: 60
          livenessProbe:
            httpGet: { path: /alive, port: admin, scheme: HTTPS }
            timeoutSeconds: 5
            periodSeconds: 10
            failureThreshold: 6
          # A host is ready when the ring has formed, its nodes serve clients, and it is not cut off from most of the ring.
          readinessProbe:
            httpGet: { path: /ready, port: admin, scheme: HTTPS }
            timeoutSeconds: 5
            periodSeconds: 5
          lifecycle:
            preStop:
              exec:
                command: ["ringsim", "admin", "drain", "--live", "https://127.0.0.1:7180", "--token-file", "/run/secrets/ringsim/token"]
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          resources:
            requests: { cpu: "1", memory: 2Gi }
            limits: { memory: 2Gi }
          volumeMounts:
            - { name: config, mountPath: /etc/ringsim, readOnly: true }
            - { name: secret, mountPath: /run/secrets/ringsim, readOnly: true }
            - { name: data, mountPath: /var/lib/ringsim }
            - { name: tmp, mountPath: /tmp }
      volumes:
        - name: config
          configMap: { name: ringsim }
        # A host refuses the default mode, 0644. It reads the files as a member of fsGroup.
        - name: secret
          secret: { secretName: ringsim, defaultMode: 288 } # 0440
        # The JVM unpacks the native compression libraries here.
        - name: tmp
          emptyDir: {}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: { storage: 50Gi }
