global:
  smtp_smarthost: smtp.example.org:587
  smtp_from: alerts@example.org
  smtp_auth_username: alerts@example.org
  smtp_auth_password_file: smtp.password

route:
  receiver: chat
  group_by: [alertname, team]
  group_wait: 30s
  group_interval: 1m
  routes: # Critical alerts page a team, and continue to the chat like all others.
    - { matchers: ['severity="critical"', 'team="payments"'], receiver: payments, continue: true }
    - { matchers: ['severity="critical"', 'team!="payments"'], receiver: platform, continue: true }
    - receiver: chat

receivers: # A team's mailbox is notified only if a person cannot be reached.
  - { name: chat, slack_configs: [{ api_url_file: slack.url, send_resolved: true }] }
  - { name: platform, email_configs: [{ to: platform@example.org, send_resolved: true }] }
  - { name: payments, email_configs: [{ to: payments@example.org, send_resolved: true }] }

time_intervals:
  - { name: daytime, time_intervals: [{ times: [{ start_time: '08:00', end_time: '21:00' }], location: Europe/Berlin }] }
