# The rules of deploy/mixin/alerts.yml for the Prometheus Operator; a test keeps the two in sync.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: tocsin
spec:
  groups:
    - name: tocsin
      rules:
        # A job is recognized by its metrics in the last week, or by the name "tocsin" even if it has never been up.
        - record: job:tocsin:present
          expr: group by (job) (last_over_time(tocsin_build_info[1w]) or up{job="tocsin"})

        - alert: TocsinDown
          expr: up == 0 and on (job) job:tocsin:present
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: A Tocsin replica is down.
            description: '{{ $labels.instance }} has been unreachable for 5 minutes. Redundancy is reduced.'

        - alert: TocsinClusterDown
          expr: |
            count by (job) (avg_over_time(up[5m]) < 0.5) / count by (job) (up) >= 0.5
              and on (job) job:tocsin:present
          for: 5m
          labels:
            severity: critical
          annotations:
            summary: Half or more of the Tocsin replicas are down.
            description: '{{ $value | humanizePercentage }} of the replicas were down for most of the last 5 minutes. Notifications may not be sent.'

        - alert: TocsinCrashLooping
          expr: changes(process_start_time_seconds[15m]) > 3 and on (job) job:tocsin:present
          labels:
            severity: critical
          annotations:
            summary: A Tocsin replica is crash looping.
            description: '{{ $labels.instance }} has restarted {{ $value }} times in 15 minutes. Check its log.'

        - alert: TocsinConfigReloadFailed
          # max_over_time: a missed scrape must not resolve the alert.
          expr: max_over_time(alertmanager_config_last_reload_successful[5m]) == 0 and on (job) job:tocsin:present
          for: 10m
          labels:
            severity: critical
          annotations:
            summary: Tocsin failed to reload its configuration.
            description: '{{ $labels.instance }} is still using the previous configuration. Check its log or run `tocsin check-config`.'

        - alert: TocsinConfigReferencesSkipped
          expr: max_over_time(tocsin_config_skipped_references[5m]) > 0
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: The extensions file refers to undefined receivers or time intervals.
            description: '{{ $labels.instance }} skips {{ $value }} references, so escalations or planned silences may not apply. Its log and `tocsin check-config` list them.'

        - alert: TocsinTeamFileInvalid
          expr: max_over_time(tocsin_config_team_file_invalid[5m]) > 0
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: A team's file is invalid.
            description: '{{ $labels.instance }} rejected {{ $labels.file }}. {{ if eq $labels.fallback "main_routes" }}The alerts of that team follow the routes of the main file.{{ else }}Its previous version is active until the next restart.{{ end }} Its log and `tocsin check-config` show the error.'

        - alert: TocsinConfigInconsistent
          expr: |
            count by (job) (count_values by (job) ("hash", alertmanager_config_hash)) > 1 and on (job) job:tocsin:present
              or count by (job) (count_values by (job) ("hash", tocsin_config_extensions_hash)) > 1
          # Allow time for a new configuration to roll out.
          for: 20m
          labels:
            severity: critical
          annotations:
            summary: Tocsin replicas have different configurations.
            description: There are {{ $value }} different configurations. If their routes differ, notifications may be duplicated or missed.

        - alert: TocsinMembersInconsistent
          expr: |
            max_over_time(alertmanager_cluster_members[5m])
              < on (job) group_left count by (job) (max_over_time(alertmanager_cluster_members[5m]))
              and on (job) job:tocsin:present
          for: 15m
          labels:
            severity: critical
          annotations:
            summary: A Tocsin replica has not found all cluster members.
            description: '{{ $labels.instance }} has found only {{ $value }} members. Notifications may be duplicated.'

        - alert: TocsinClockSkew
          expr: max by (job, instance) (abs(tocsin_cluster_clock_offset_seconds)) > 5
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: The clocks of Tocsin replicas differ.
            description: 'The clock of {{ $labels.instance }} differs from that of a peer by {{ $value | humanizeDuration }}. Notifications may be duplicated or falsely resolved. Check NTP on every replica.'

        - alert: TocsinNotificationsFailing
          expr: |
            sum by (job, instance, integration) (rate(alertmanager_notifications_failed_total[15m]))
              / sum by (job, instance, integration) (rate(alertmanager_notifications_total[15m])) > 0.01
              and on (job) job:tocsin:present
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: A Tocsin replica is failing to send notifications.
            description: '{{ $value | humanizePercentage }} of {{ $labels.integration }} notifications from {{ $labels.instance }} failed. Check its log and the `reason` label of alertmanager_notifications_failed_total.'

        - alert: TocsinClusterNotificationsFailing
          expr: |
            min by (job, integration) (
              sum by (job, instance, integration) (rate(alertmanager_notifications_failed_total[15m]))
                / sum by (job, instance, integration) (rate(alertmanager_notifications_total[15m]) > 0)
            ) > 0.01
              and on (job) job:tocsin:present
          for: 5m
          labels:
            severity: critical
          annotations:
            summary: All Tocsin replicas are failing to send notifications.
            description: 'At least {{ $value | humanizePercentage }} of {{ $labels.integration }} notifications failed on every replica. Check the service and its credentials.'

        - alert: TocsinReceiverBehind
          expr: max by (job, integration) (tocsin_notification_waiting_seconds) > 600
          labels:
            severity: critical
          annotations:
            summary: A notification is delayed.
            description: 'A notification to {{ $labels.integration }} has been waiting for {{ $value | humanizeDuration }}. The service is failing or rate limiting. The log names the receiver.'

        - alert: TocsinCriticalAlertsUndelivered
          expr: max by (job, receiver, integration) (tocsin_integration_undelivered_alerts{critical="true"}) > 0
          for: 5m
          labels:
            severity: critical
          annotations:
            summary: Critical alerts are not reaching {{ $labels.receiver }}.
            description: '{{ $labels.receiver }} has not been notified of {{ $value }} critical alerts because {{ $labels.integration }} is failing. GET /api/ext/v1/receivers/health has the last error.'

        - alert: TocsinStorageNotWritable
          # Not the error counter: a backup can make a commit fail that succeeds moments later.
          expr: |
            max without (store) (avg_over_time(tocsin_storage_writes_failing{store="disk"}[5m])) > 0.5
              unless ignoring (reason) tocsin_storage_directory_unavailable == 1
          for: 5m
          labels:
            severity: critical
          annotations:
            summary: Tocsin cannot write its state.
            description: '{{ $labels.instance }} keeps new silences and acknowledgements in memory, so a restart may lose them. Notifications continue. Check whether its disk is full, read-only or hung.'

        - alert: TocsinDataDirectoryInUse
          # Longer than the overlap of a rolling update.
          expr: tocsin_storage_directory_unavailable{reason="in_use"} == 1
          for: 5m
          labels:
            severity: critical
          annotations:
            summary: Another process has locked Tocsin's data directory.
            description: '{{ $labels.instance }} keeps new silences and acknowledgements in memory, so a restart may lose them. Notifications continue. Stop the other process, or give each replica its own --storage.path.'

        - alert: TocsinDataDirectoryAccessDenied
          expr: tocsin_storage_directory_unavailable{reason="access_denied"} == 1
          for: 5m
          labels:
            severity: critical
          annotations:
            summary: Tocsin has no permission to write to its data directory.
            description: '{{ $labels.instance }} keeps new silences and acknowledgements in memory, so a restart may lose them. Notifications continue. Give its user the directory with chown, or with fsGroup in Kubernetes. The Status page has the command.'

        - alert: TocsinDatabaseAway
          # The metrics exist only with --storage.url.
          expr: |
            max without (store) (avg_over_time(tocsin_storage_writes_failing{store="database"}[5m])) > 0.5
              or max_over_time(tocsin_database_up[5m]) == 0
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: Tocsin cannot write to its database.
            description: '{{ $labels.instance }} keeps changes on its local disk until the database recovers. Notifications continue. Check whether the database is unreachable, full or slow.'

        - alert: TocsinChangesNotReplicated
          expr: avg_over_time(tocsin_storage_changes_unreplicated[5m]) > 0.5 and on (job) count by (job) (up) > 1
          for: 5m
          labels:
            severity: critical
          annotations:
            summary: Unsaved changes do not reach all Tocsin replicas.
            description: 'Silences and acknowledgements made on {{ $labels.instance }} are not saved, and other replicas may notify despite them. Check its storage and its connection to its peers.'

        - alert: TocsinHistoryNotWritable
          expr: |
            max without (store) (avg_over_time(tocsin_storage_writes_failing{store="history"}[5m])) > 0.5
              unless ignoring (reason) tocsin_storage_directory_unavailable == 1
              or increase(tocsin_history_events_lost_total[30m]) > 0
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: Tocsin cannot write its history and audit log.
            description: '{{ $labels.instance }} is queueing or dropping history and audit log entries. Notifications continue. Check its log.'

        - alert: TocsinTemplateFailing
          # increase() misses the first failure of a receiver, which creates its series, and failures before the first scrape.
          expr: |
            increase(tocsin_template_failures_total[10m]) > 0
              or (tocsin_template_failures_total > 0 unless tocsin_template_failures_total offset 10m)
                and on (job, instance) up offset 10m == 1
              or tocsin_template_failures_total > 0 and on (job, instance) time() - process_start_time_seconds < 600
          labels:
            severity: warning
          annotations:
            summary: A notification template is failing.
            description: '{{ $labels.instance }} is sending plain-text fallbacks, or nothing if the template selects the recipient. The log names the template and its location.'

        - alert: TocsinEventWebhookFailing
          expr: max by (job, receiver) (tocsin_event_webhooks_failing) > 0
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: Events are not reaching {{ $labels.receiver }}.
            description: 'An event webhook of {{ $labels.receiver }} keeps failing, so its system may name the wrong person as on call. GET /api/ext/v1/receivers/health has the last error.'

        - alert: TocsinWebhookEventsDropped
          expr: sum by (job) (increase(tocsin_webhook_events_total{outcome="dropped"}[15m])) > 0
          labels:
            severity: warning
          annotations:
            summary: Webhook events were dropped.
            description: An event webhook has missed events, such as acknowledgements. Notifications continue. The log names the receiver and the reason.

        - alert: TocsinButtonsDisconnected
          # Two programs that poll one Telegram bot keep reconnecting, so frequent failures count too. Those of a replica that
          # stays disconnected do not, because another one takes over.
          expr: |
            max by (job, service) (tocsin_button_connected) == 0
              or sum by (job, service) (increase(tocsin_button_connection_failures_total[15m])) > 10
                and sum by (job, service) (
                  increase(tocsin_button_connection_failures_total[3m]) and max_over_time(tocsin_button_connected[3m]) == 1
                ) > 0
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: Acknowledge buttons are not working.
            description: 'Tocsin has no stable connection to {{ $labels.service }}, so button presses may not stop an escalation. The Status page shows the last error.'

        - alert: TocsinAlertsRefused
          expr: |
            (
              rate(alertmanager_alerts_invalid_total[15m]) > 0
              or rate(alertmanager_alerts_limited_total[15m]) > 0
            ) and on (job) job:tocsin:present
          for: 15m
          labels:
            severity: warning
          annotations:
            summary: Tocsin is rejecting alerts.
            description: '{{ $labels.instance }} is rejecting {{ $value | humanize }} alerts per second that are invalid or over a limit. The response to the sender has the reason.'

        - alert: TocsinAlertPostsRejected
          expr: rate(tocsin_alert_posts_rejected_total[5m]) > 0
          for: 15m
          labels:
            severity: warning
          annotations:
            summary: Tocsin is rejecting the posts of a misconfigured sender.
            description: '{{ $labels.instance }} is rejecting posts of alerts (reason {{ $labels.reason }}), so they are not notified. Search its log for "alerts rejected", which names the sender and the remedy.'

        - alert: TocsinHeapLimitReached
          # increase() misses rejections before the first scrape, such as those of stored alerts at startup.
          expr: |
            increase(tocsin_alerts_heap_limited_total[10m]) > 0
              or tocsin_alerts_heap_limited_total > 0 and on (job, instance) time() - process_start_time_seconds < 600
          labels:
            severity: critical
          annotations:
            summary: Tocsin is rejecting new alerts at its heap limit.
            description: '{{ $labels.instance }} is rejecting new alerts (origin {{ $labels.origin }}), so they are not notified. Raise its memory limit, or fix the rule that produces too many alerts.'

        - alert: TocsinSendersRefused
          expr: rate(tocsin_web_refused_senders_total[5m]) > 0
          for: 10m
          labels:
            severity: critical
          annotations:
            summary: Tocsin is rejecting a sender.
            description: '{{ $labels.instance }} is rejecting requests that post alerts or reload it, so alerts may be lost. Check the credentials and grants of each sender.'

        - alert: TocsinOverloaded
          expr: min_over_time(nodejs_eventloop_lag_p99_seconds[5m]) > 0.5 and on (job) job:tocsin:present
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: Tocsin is overloaded.
            description: 'The event loop of {{ $labels.instance }} lags by {{ $value | humanizeDuration }}. Above about 4s, its peers declare it dead and notifications are duplicated.'
