# Runs Tocsin in place of Alertmanager. Pass this file to Helm after your own values.
# It sets no lists, because Helm would replace yours instead of merging them.
# See docs/getting-started/kube-prometheus-stack.md.
alertmanager:
  alertmanagerSpec:
    image:
      registry: registry.example.org
      repository: tocsin
      tag: 0.14.0
      # Clears a pinned digest of Alertmanager's image, which would override the tag.
      sha: ''
    # The operator chooses flags by this Alertmanager version. Without it, the chart uses the tag, which the operator rejects.
    version: v0.35.1
    replicas: 3
    # For the migration and for a rollback: new pods send nothing until Prometheus has resent its alerts. Afterwards, set it to 30.
    minReadySeconds: 135
    resources:
      requests: { cpu: 250m, memory: 256Mi }
      limits: { memory: 512Mi }
