# The configuration of `npm run demo`, shared by its three replicas. Guide: docs/getting-started/demo.md.
# The demo replaces 127.0.0.1:1025 and 127.0.0.1:9099 with the addresses of its inbox.
# Its page quotes this file, from one blank line to the next.

global:
  smtp_smarthost: 127.0.0.1:1025
  smtp_from: tocsin@example.org
  # The inbox has no TLS. Remove this line for a real mail server.
  smtp_require_tls: false

route:
  # For alerts that match no child route.
  receiver: noc
  # Alerts with the same values for these
  # labels share a notification.
  group_by: [alertname, cluster]
  # Wait for more alerts of a new group.
  group_wait: 3s # default: 30s
  # Check a group for changes this often.
  group_interval: 5s # default: 5m
  # Repeat an unchanged notification.
  repeat_interval: 4h

  routes:
    # The first matching route applies.
    - matchers: ['team="shop"']
      receiver: shop-team
      routes:
        - matchers: ['severity="critical"']
          receiver: shop-on-call

    # The remaining routes are for the sample incident.
    - matchers: ['team="payments"']
      receiver: payments-chat
      routes:
        - matchers: ['severity="critical"']
          receiver: payments-pager
          # Also try the next route, which has no matchers and so matches every alert.
          continue: true
        - receiver: payments-chat
    - matchers: ['team="network"']
      receiver: network-chat
      routes:
        - matchers: ['severity="critical"']
          receiver: network-pager
          continue: true
        - receiver: network-chat
    - matchers: ['team="data"']
      routes:
        - matchers: ['severity="critical"']
          receiver: data-pager
    - matchers: ['team="search"']
      mute_time_intervals: [search-reindex]

inhibit_rules:
  # While NodeDown fires, mute the warnings
  # that have the same node label.
  - source_matchers: ['alertname="NodeDown"']
    target_matchers: ['severity="warning"']
    equal: [node]

receivers:
  - name: shop-team
    email_configs:
      - to: shop-team@example.org
        # Webhooks do this by default.
        send_resolved: true
    webhook_configs:
      - url: http://127.0.0.1:9099/shop-team

  - name: shop-on-call
    email_configs:
      - to: shop-on-call@example.org
        send_resolved: true
    webhook_configs:
      - url: http://127.0.0.1:9099/shop-on-call

  - name: noc
    email_configs:
      - to: noc@example.org
    webhook_configs:
      - url: http://127.0.0.1:9099/noc

  - name: data-pager
    webhook_configs:
      - url: http://127.0.0.1:9099/data-pager

  # These get their phones and chat channels from scripts/demo/extensions.ts, which generates schedules for today.
  # A pager's webhook is notified only if nobody on call can be reached.
  - name: payments-pager
    webhook_configs:
      - url: http://127.0.0.1:9099/payments-pager
  - name: payments-chat
  - name: network-pager
    webhook_configs:
      - url: http://127.0.0.1:9099/network-pager
  - name: network-chat

time_intervals:
  # All day, so that the sample incident always has a muted alert.
  - name: search-reindex
    time_intervals:
      - times: [{ start_time: '00:00', end_time: '24:00' }]
  # For a maintenance window in the extensions file.
  - name: tuesday-night
    time_intervals:
      - weekdays: [tuesday]
        times: [{ start_time: '22:00', end_time: '24:00' }]
