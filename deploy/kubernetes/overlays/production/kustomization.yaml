# Example overlay with the site-specific settings. Copy and edit it.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: monitoring
resources:
  - ../../base
  # Uncomment this line if the cluster has the Prometheus Operator.
  # - ../../monitoring
images:
  - name: tocsin
    newName: registry.example.org/tocsin
    newTag: 0.14.0
configMapGenerator:
  - name: tocsin-config
    behavior: replace
    files: [tocsin.yml]
  - name: tocsin-extensions
    behavior: replace
    files: [extensions.yml]
secretGenerator:
  - name: tocsin-secrets
    behavior: replace
    # smtp-password is not in version control; create it before `kubectl apply -k`.
    files: [smtp-password]
patches:
  - target:
      kind: StatefulSet|Deployment
      name: tocsin
    patch: |
      - op: add
        path: /spec/template/spec/containers/0/args/-
        value: --web.external-url=https://tocsin.example.org/
      - op: replace
        path: /spec/template/spec/containers/0/resources
        value:
          requests: {cpu: 200m, memory: 512Mi}
          limits: {memory: 1Gi}
      # Leave a replica unscheduled rather than run two on one node.
      - op: replace
        path: /spec/template/spec/topologySpreadConstraints/0/whenUnsatisfiable
        value: DoNotSchedule
      - op: add
        path: /spec/template/spec/topologySpreadConstraints/-
        value:
          maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: tocsin
