apiVersion: apps/v1
kind: Deployment
metadata:
  name: tocsin
spec:
  replicas: 3
  # A ready replica sends nothing until the cluster has settled, so a rollout must not stop the next one yet.
  minReadySeconds: 10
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
            - --storage.url=postgres://tocsin@postgres:5432/tocsin?passfile=/etc/tocsin/database/pgpass
            - --cluster.advertise-address=[$(POD_IP)]:9093
          env:
            - name: POD_IP
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
          ports:
            - name: web
              containerPort: 9093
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
            - name: database
              mountPath: /etc/tocsin/database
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
        - name: database
          secret:
            secretName: tocsin-database
            defaultMode: 288 # 0440
        # Lets a container restart during a database outage. Deleted with the pod.
        - name: data
          emptyDir:
            sizeLimit: 1Gi
