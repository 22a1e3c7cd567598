# Runs Tocsin in place of Alertmanager. Pass this file to Helm after your own values.
# See docs/getting-started/kube-prometheus-stack.md.
alertmanager:
  alertmanagerSpec:
    image:
      registry: registry.example.org
      repository: tocsin
      tag: 0.3.0
    # The operator chooses flags by this Alertmanager version. Without it, the chart uses the tag, which the operator rejects.
    version: v0.34.0
    replicas: 3
    resources:
      requests: { cpu: 50m, memory: 256Mi }
      limits: { memory: 512Mi }
    additionalArgs:
      - { name: config.extensions, value: /etc/alertmanager/config/extensions.yml }
  # The operator mounts these files in /etc/alertmanager/config, and reloads Tocsin when they change.
  templateFiles:
    extensions.yml: |
      acknowledge:
        for: 12h
