# Runs Tocsin in place of Alertmanager. Pass this file to Helm after your own values.
# See docs/getting-started/kube-prometheus-stack.md.
alertmanager:
  alertmanagerSpec:
    image:
      registry: registry.example.org
      repository: tocsin
      tag: 0.7.0
    # The operator chooses flags by this Alertmanager version. Without it, the chart uses the tag, which the operator rejects.
    version: v0.34.0
    replicas: 3
    # For the migration and for a rollback: new pods send nothing until Prometheus has resent its alerts. Remove it afterwards.
    minReadySeconds: 135
    resources:
      requests: { cpu: 100m, memory: 256Mi }
      limits: { memory: 512Mi }
    additionalArgs:
      - { name: config.extensions, value: /etc/alertmanager/config/extensions.yml }
  # The operator mounts these files in /etc/alertmanager/config, and reloads Tocsin when they change.
  templateFiles:
    extensions.yml: |
      compact: true
      acknowledge:
        for: 12h
      ## Before you uncomment this section, follow "Access control" in the guide, or Prometheus cannot send alerts.
      # access:
      #   trust_gossip: true # Requires a network policy that admits only replicas to port 9094.
      #   tokens:
      #     - { name: prometheus, token_file: /etc/alertmanager/secrets/tocsin-tokens/prometheus }
      #   grants:
      #     - { to: [loopback], role: reloader } # The operator's sidecar, which cannot send a token.
      #     - { to: ['token:prometheus'], role: sender }
      #     - { to: [anyone], role: viewer }
