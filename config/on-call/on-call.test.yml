# Unit tests for the on-call example. Reference: docs/reference/test-file.md.
# Run them with: tocsin test on-call.test.yml
# Unless a test sets `start`, it starts on Monday, 5 January 2026, when Alice and Erin are on call.

config: alertmanager.yml
extensions: extensions.yml

tests:
  - name: a warning goes only to the chat
    until: 1h
    alerts:
      disk: { labels: { alertname: DiskFilling, severity: warning } }
    expect:
      - { at: 30s, receiver: chat, firing: [disk] }

  - name: calls to the person on call and the backup repeat until someone acknowledges
    until: 1h
    alerts: &critical
      down: { labels: { alertname: InstanceDown, severity: critical } }
    events:
      - { at: 0s, fire: [down] }
      - { at: 17m, acknowledge: [down] }
    expect:
      - { at: 30s, receiver: chat, firing: [down] }
      - { at: 30s, receiver: platform, member: alice, by: email, firing: [down] }
      - { at: 30s, receiver: platform, member: alice, by: call, firing: [down] }
      - { at: 6m30s, receiver: platform, member: alice, by: call, firing: [down] }
      - { at: 10m30s, receiver: platform, member: bob, by: email, firing: [down] }
      - { at: 10m30s, receiver: platform, member: bob, by: call, firing: [down] }
      - { at: 12m30s, receiver: platform, member: alice, by: call, firing: [down] }
      - { at: 16m30s, receiver: platform, member: bob, by: call, firing: [down] }

  - name: a flapping alert stays one incident, and reaches the backup on time
    until: 11m
    alerts: *critical
    events:
      - { at: 0s, fire: [down] }
      - { at: 7m, resolve: [down] }
      - { at: 10m, fire: [down] }
    expect:
      - { at: 30s, receiver: chat, firing: [down] }
      - { at: 30s, receiver: platform, member: alice, by: email, firing: [down] }
      - { at: 30s, receiver: platform, member: alice, by: call, firing: [down] }
      - { at: 6m30s, receiver: platform, member: alice, by: call, firing: [down] }
      - { at: 10m30s, receiver: platform, member: bob, by: email, firing: [down] }
      - { at: 10m30s, receiver: platform, member: bob, by: call, firing: [down] }

  - name: an alert of the payments team pages that team
    until: 1m
    alerts:
      errors: { labels: { alertname: CheckoutErrors, severity: critical, team: payments } }
    expect:
      - { at: 30s, receiver: chat, firing: [errors] }
      - { at: 30s, receiver: payments, member: erin, by: email, firing: [errors] }
      - { at: 30s, receiver: payments, member: erin, by: call, firing: [errors] }

  - name: a handover during an incident pages the next person
    start: '2026-01-12T08:58:00+01:00'
    until: 3m
    alerts: *critical
    expect:
      # The reminders and checks of the next shifts are already due when this test starts.
      - { at: 5s, receiver: bob/email, firing: ['notice:reminder'] }
      - { at: 5s, receiver: bob/call, firing: ['notice:check'] }
      - { at: 5s, receiver: frank/email, firing: ['notice:reminder'] }
      - { at: 5s, receiver: frank/call, firing: ['notice:check'] }
      - { at: 30s, receiver: chat, firing: [down] }
      - { at: 30s, receiver: platform, member: alice, by: email, firing: [down] }
      - { at: 30s, receiver: platform, member: alice, by: call, firing: [down] }
      - { at: 2m, receiver: platform, member: bob, by: email, firing: [down] }
      - { at: 2m, receiver: platform, member: bob, by: call, firing: [down] }

  - name: a failed call moves on to the backup, or to their holiday cover
    until: 5m
    alerts: *critical
    events:
      - { at: 0s, override: { schedule: platform, member: dave, replaces: bob }, for: 2w }
      - { at: 0s, fail: alice/call }
      - { at: 0s, fire: [down] }
    expect:
      - { at: 30s, receiver: chat, firing: [down] }
      - { at: 30s, receiver: platform, member: alice, by: email, firing: [down] }
      - { at: 1m15s, receiver: platform, member: dave, by: email, firing: [down] }
      - { at: 1m15s, receiver: platform, member: dave, by: call, firing: [down] }

  - name: a failed email does not wake the backup if the call is delivered
    until: 5m
    alerts: *critical
    events:
      - { at: 0s, fail: alice/email }
      - { at: 0s, fire: [down] }
    expect:
      - { at: 30s, receiver: chat, firing: [down] }
      - { at: 30s, receiver: platform, member: alice, by: call, firing: [down] }

  - name: the team is emailed if nobody is on call
    start: '2026-01-01T12:00:00Z'
    until: 30m
    alerts: *critical
    expect:
      - { at: 30s, receiver: chat, firing: [down] }
      - { at: 30s, receiver: platform, firing: [down] }
