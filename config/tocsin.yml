# Example configuration, in Alertmanager's format. Reference: docs/reference/configuration.md.
# Validate changes with: tocsin check-config tocsin.yml
# The receivers send to the local inbox, which `npm start` and `npm run inbox` run: http://127.0.0.1:9099

global:
  smtp_smarthost: 127.0.0.1:1025
  smtp_from: tocsin@example.org
  # The inbox has no TLS. Remove this line for a real mail server.
  smtp_require_tls: false

route:
  # Default receiver, for alerts that match no child route.
  receiver: team
  # Alerts with the same values for these labels share a notification.
  group_by: [alertname, cluster]
  # How long a new group waits for more alerts before its first notification.
  group_wait: 30s
  # Minimum time between notifications about new or resolved alerts in a group.
  group_interval: 5m
  # How long to wait before repeating an unchanged notification.
  repeat_interval: 4h
  routes:
    # Page sooner and more often for critical alerts.
    - matchers: ['severity="critical"']
      receiver: on-call
      group_wait: 10s
      repeat_interval: 1h

inhibit_rules:
  # While an alert is critical, mute the warning with the same name, cluster and instance.
  - source_matchers: ['severity="critical"']
    target_matchers: ['severity="warning"']
    equal: [alertname, cluster, instance]

receivers:
  - name: team
    webhook_configs:
      - url: http://127.0.0.1:9099/team
  - name: on-call
    email_configs:
      - to: on-call@example.org
        # Also notify when the alerts resolve, as webhooks do by default.
        send_resolved: true
    webhook_configs:
      - url: http://127.0.0.1:9099/on-call
