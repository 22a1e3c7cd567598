apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: tocsin
spec:
  serviceName: tocsin-peers
  replicas: 3
  # A ready replica sends nothing until the cluster has settled, so a rollout must not stop the next one yet.
  minReadySeconds: 10
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app.kubernetes.io/name: tocsin
  template:
    metadata:
      labels:
        app.kubernetes.io/name: tocsin
      annotations:
        kubectl.kubernetes.io/default-container: tocsin
    spec:
      serviceAccountName: tocsin
      automountServiceAccountToken: false
      enableServiceLinks: false
      # The preStop hook, plus 30 seconds to finish notifications in flight and leave the cluster.
      terminationGracePeriodSeconds: 40
      securityContext:
        runAsNonRoot: true
        runAsUser: 65534
        runAsGroup: 65534
        fsGroup: 65534
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: tocsin
      containers:
        - name: tocsin
          image: tocsin
          args:
            - --config.file=/etc/tocsin/tocsin.yml
            - --config.extensions=/etc/tocsin/extensions.yml
            - --storage.path=/alertmanager
            - --cluster.listen-address=[$(POD_IP)]:9094
            - --cluster.advertise-address=[$(POD_IP)]:9094
            - --cluster.peer=tocsin-peers:9094
            # Keeps clusters apart when a pod's address is reused by a pod of another cluster.
            - --cluster.label=$(POD_NAMESPACE)/tocsin
          env:
            - name: POD_IP
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
          ports:
            - name: web
              containerPort: 9093
            - name: gossip-tcp
              containerPort: 9094
              protocol: TCP
            - name: gossip-udp
              containerPort: 9094
              protocol: UDP
          lifecycle:
            # Keeps accepting alerts until Services and load balancers have stopped sending requests to the pod.
            preStop:
              exec:
                command: [sleep, '10']
          livenessProbe:
            httpGet:
              path: /-/healthy
              port: web
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet:
              path: /-/ready
              port: web
            periodSeconds: 5
            timeoutSeconds: 3
          resources:
            requests:
              cpu: 250m
              memory: 256Mi
            limits:
              memory: 512Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: config
              mountPath: /etc/tocsin/tocsin.yml
              subPath: tocsin.yml
              readOnly: true
            - name: extensions
              mountPath: /etc/tocsin/extensions.yml
              subPath: extensions.yml
              readOnly: true
            - name: secrets
              mountPath: /etc/tocsin/secrets
              readOnly: true
            - name: data
              mountPath: /alertmanager
      volumes:
        - name: config
          configMap:
            name: tocsin-config
        - name: extensions
          configMap:
            name: tocsin-extensions
        - name: secrets
          secret:
            secretName: tocsin-secrets
            defaultMode: 288 # 0440
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 1Gi
