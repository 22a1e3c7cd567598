compact: true
acknowledge: { link_key_file: link.key, announce_to: [chat] }
keep_firing: [{ matchers: ['severity="critical"'], for: 5m }] # A flapping alert stays one incident.

people:
  - { name: alice, email: alice@example.org, phone: '+15555550101' }
  - { name: bob, email: bob@example.org, phone: '+15555550102' }
  - { name: carol, email: carol@example.org, phone: '+15555550103' }
  - { name: dave, email: dave@example.org, phone: '+15555550104' }
  - { name: erin, email: erin@example.org, phone: '+15555550105' }
  - { name: frank, email: frank@example.org, phone: '+15555550106' }
  - { name: grace, email: grace@example.org, phone: '+15555550107' }
  - { name: heidi, email: heidi@example.org, phone: '+15555550108' }

contact_methods:
  - name: email
    email_configs: [{ to: '${person.email}', send_resolved: true }]
  - name: call
    http_configs:
      - url: https://api.twilio.com/2010-04-01/Accounts/ACCOUNT_SID/Calls.json
        http_config: { basic_auth: { username: ACCOUNT_SID, password_file: twilio.token } }
        form:
          From: '+15555550100'
          To: '${person.phone}'
          Twiml: '{{ .TwiML }}' # Reads the alert aloud. Pressing 1 acknowledges it.
          StatusCallback: '{{ .StatusURL }}' # Reports whether the phone rang.

schedules:
  - name: platform
    location: Europe/Berlin
    rotations: [{ start: '2026-01-05T09:00', every: 1w, members: [alice, bob, carol, dave] }]
    calendar: true
    notices: &notices
      - { name: reminder, before: 3d, by: email }
      - { name: check, before: 1h, by: call, active_time_intervals: [daytime], confirm: { within: 30m, otherwise: chat } }
    page_labels: { team: platform, severity: critical } # For "Page team" and `tocsin page`.
    any_responder_can_page: true
  - name: payments
    location: Europe/Berlin
    rotations: [{ start: '2026-01-05T09:00', every: 1w, members: [erin, frank, grace, heidi] }]
    calendar: true
    notices: *notices
    page_labels: { team: payments, severity: critical }
    any_responder_can_page: true

receivers:
  - name: platform
    escalation:
      schedule: platform
      steps: &steps
        - { by: email }
        - { after: 0s, by: call, repeat_interval: 5m }
        - { after: 10m, by: email, to: backup }
        - { after: 0s, by: call, to: backup, repeat_interval: 5m }
  - name: payments
    escalation: { schedule: payments, steps: *steps }
