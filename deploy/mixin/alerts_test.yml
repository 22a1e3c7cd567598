# promtool test rules deploy/mixin/alerts_test.yml
rule_files: [alerts.yml]
evaluation_interval: 1m
tests:
  - name: a healthy cluster fires no alerts
    interval: 1m
    input_series:
      - series: tocsin_build_info{job="tocsin", instance="a"}
        values: 1x60
      - series: up{job="tocsin", instance="a"}
        values: 1x60
      - series: up{job="tocsin", instance="b"}
        values: 1x60
      - series: alertmanager_config_last_reload_successful{job="tocsin", instance="a"}
        values: 1x60
      - series: alertmanager_config_hash{job="tocsin", instance="a"}
        values: 17x60
      - series: alertmanager_config_hash{job="tocsin", instance="b"}
        values: 17x60
      - series: alertmanager_cluster_members{job="tocsin", instance="a"}
        values: 2x60
      - series: alertmanager_cluster_members{job="tocsin", instance="b"}
        values: 2x60
      - series: process_start_time_seconds{job="tocsin", instance="a"}
        values: 1000x60
      - series: alertmanager_notifications_total{job="tocsin", instance="a", integration="email"}
        values: 0+10x60
      - series: alertmanager_notifications_failed_total{job="tocsin", instance="a", integration="email", reason="other"}
        values: 0x60
      - series: tocsin_notification_waiting_seconds{job="tocsin", instance="a", integration="email"}
        values: 0 3 0x58
      - series: tocsin_storage_writes_failing{job="tocsin", instance="a", store="disk"}
        values: 0x60
      - series: tocsin_template_failures_total{job="tocsin", instance="a"}
        values: 0x60
      - series: alertmanager_alerts_invalid_total{job="tocsin", instance="a"}
        values: 0x60
      - series: nodejs_eventloop_lag_p99_seconds{job="tocsin", instance="a"}
        values: 0x60
    promql_expr_test:
      - expr: count(ALERTS{alertstate="firing"}) or vector(0)
        eval_time: 1h
        exp_samples:
          - value: 0

  - name: one of three down, then two
    interval: 1m
    input_series:
      - series: tocsin_build_info{job="tocsin", instance="a"}
        values: 1x60
      - series: up{job="tocsin", instance="a"}
        values: 1x60
      - series: up{job="tocsin", instance="b"}
        values: 1x20 0x40
      - series: up{job="tocsin", instance="c"}
        values: 0x60
    alert_rule_test:
      - eval_time: 15m
        alertname: TocsinDown
        exp_alerts:
          - exp_labels: { job: tocsin, instance: c, severity: warning }
            exp_annotations:
              summary: A Tocsin replica is down.
              description: 'c has been unreachable for 5 minutes. Redundancy is reduced.'
      - eval_time: 15m
        alertname: TocsinClusterDown
        exp_alerts: []
      - eval_time: 40m
        alertname: TocsinClusterDown
        exp_alerts:
          - exp_labels: { job: tocsin, severity: critical }
            exp_annotations:
              summary: Half or more of the Tocsin replicas are down.
              description: '66.67% of the replicas were down for most of the last 5 minutes. Notifications may not be sent.'

  - name: a split cluster, two configurations, a failed reload
    interval: 1m
    input_series:
      - series: tocsin_build_info{job="tocsin", instance="a"}
        values: 1x60
      - series: alertmanager_cluster_members{job="tocsin", instance="a"}
        values: 2x60
      - series: alertmanager_cluster_members{job="tocsin", instance="b"}
        values: 2x60
      - series: alertmanager_cluster_members{job="tocsin", instance="c"}
        values: 1x60
      - series: alertmanager_config_hash{job="tocsin", instance="a"}
        values: 17x60
      - series: alertmanager_config_hash{job="tocsin", instance="b"}
        values: 18x60
      - series: alertmanager_config_last_reload_successful{job="tocsin", instance="b"}
        values: 0x60
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 40m
        exp_samples:
          - { labels: '{alertname="TocsinMembersInconsistent"}', value: 3 }
          - { labels: '{alertname="TocsinConfigInconsistent"}', value: 1 }
          - { labels: '{alertname="TocsinConfigReloadFailed"}', value: 1 }

  - name: failures are a warning on one replica and critical on all
    interval: 1m
    input_series:
      - series: tocsin_build_info{job="tocsin", instance="a"}
        values: 1x60
      - series: alertmanager_notifications_total{job="tocsin", instance="a", integration="email"}
        values: 0+10x60
      - series: alertmanager_notifications_failed_total{job="tocsin", instance="a", integration="email", reason="serverError"}
        values: 0+1x60
      - series: alertmanager_notifications_total{job="tocsin", instance="b", integration="email"}
        values: 0+10x60
      - series: alertmanager_notifications_failed_total{job="tocsin", instance="b", integration="email", reason="serverError"}
        values: 0x60
      - series: alertmanager_notifications_total{job="tocsin", instance="a", integration="slack"}
        values: 0+10x60
      - series: alertmanager_notifications_failed_total{job="tocsin", instance="a", integration="slack", reason="authError"}
        values: 0+5x60
      - series: alertmanager_notifications_failed_total{job="tocsin", instance="a", integration="slack", reason="other"}
        values: 0+5x60
    promql_expr_test:
      - expr: sum by (alertname, integration) (ALERTS{alertstate="firing"})
        eval_time: 40m
        exp_samples:
          - { labels: '{alertname="TocsinNotificationsFailing", integration="email"}', value: 1 }
          - { labels: '{alertname="TocsinNotificationsFailing", integration="slack"}', value: 1 }
          - {
              labels: '{alertname="TocsinClusterNotificationsFailing", integration="slack"}',
              value: 1,
            }

  - name: a chat notification delayed for 15 minutes
    interval: 1m
    input_series:
      - series: tocsin_build_info{job="tocsin", instance="a"}
        values: 1x60
      - series: tocsin_notification_waiting_seconds{job="tocsin", instance="a", integration="slack"}
        values: 0+60x60
      - series: tocsin_notification_waiting_seconds{job="tocsin", instance="b", integration="slack"}
        values: 0x60
    alert_rule_test:
      - eval_time: 9m
        alertname: TocsinReceiverBehind
        exp_alerts: []
      - eval_time: 15m
        alertname: TocsinReceiverBehind
        exp_alerts:
          - exp_labels: { job: tocsin, integration: slack, severity: critical }
            exp_annotations:
              summary: A notification is delayed.
              description: 'A notification to slack has been waiting for 15m 0s. The service is failing or rate limiting. The log names the receiver.'

  - name: undelivered critical alerts
    interval: 1m
    input_series:
      - series: tocsin_build_info{job="tocsin", instance="a"}
        values: 1x60
      - series: tocsin_integration_undelivered_alerts{job="tocsin", instance="a", receiver="ops", integration="slack", critical="true"}
        values: 3x20
      - series: tocsin_integration_undelivered_alerts{job="tocsin", instance="a", receiver="ops", integration="slack", critical="false"}
        values: 9x20
    alert_rule_test:
      - eval_time: 4m
        alertname: TocsinCriticalAlertsUndelivered
        exp_alerts: []
      - eval_time: 6m
        alertname: TocsinCriticalAlertsUndelivered
        exp_alerts:
          - exp_labels: { job: tocsin, receiver: ops, integration: slack, severity: critical }
            exp_annotations:
              summary: Critical alerts are not reaching ops.
              description: 'ops has not been notified of 3 critical alerts because slack is failing. GET /api/ext/v1/receivers/health has the last error.'

  - name: a failing event webhook and a dropped event
    interval: 1m
    input_series:
      - series: tocsin_event_webhooks_failing{job="tocsin", instance="a", receiver="slack-group"}
        values: 1x20
      - series: tocsin_webhook_events_total{job="tocsin", instance="a", outcome="failed"}
        values: 0+1x20
      - series: tocsin_webhook_events_total{job="tocsin", instance="a", outcome="dropped"}
        values: 0x10 1x10
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 9m
        exp_samples: []
      - expr: count by (alertname, receiver) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - { labels: '{alertname="TocsinEventWebhookFailing", receiver="slack-group"}', value: 1 }
          - { labels: '{alertname="TocsinWebhookEventsDropped"}', value: 1 }

  - name: a full disk, a database outage, a broken template, rejected alerts, overload, restarts
    interval: 1m
    input_series:
      - series: tocsin_build_info{job="tocsin", instance="a"}
        values: 1x60
      - series: tocsin_database_up{job="tocsin", instance="a"}
        values: 0x60
      - series: tocsin_storage_writes_failing{job="tocsin", instance="a", store="disk"}
        values: 1x60
      - series: tocsin_template_failures_total{job="tocsin", instance="a"}
        values: 0+1x60
      - series: alertmanager_alerts_invalid_total{job="tocsin", instance="a"}
        values: 0+1x60
      - series: nodejs_eventloop_lag_p99_seconds{job="tocsin", instance="a"}
        values: 2x60
      - series: process_start_time_seconds{job="tocsin", instance="a"}
        values: 0+1x60
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 40m
        exp_samples:
          - { labels: '{alertname="TocsinStorageNotWritable"}', value: 1 }
          - { labels: '{alertname="TocsinDatabaseAway"}', value: 1 }
          - { labels: '{alertname="TocsinTemplateFailing"}', value: 1 }
          - { labels: '{alertname="TocsinAlertsRefused"}', value: 1 }
          - { labels: '{alertname="TocsinOverloaded"}', value: 1 }
          - { labels: '{alertname="TocsinCrashLooping"}', value: 1 }

  - name: hung storage without errors, a missing peer, dropped history, and one slow write
    interval: 1m
    input_series:
      - series: up{job="tocsin", instance="a"}
        values: 1x60
      - series: up{job="tocsin", instance="b"}
        values: 1x60
      - series: tocsin_storage_writes_failing{job="tocsin", instance="a", store="disk"}
        values: 1x60
      - series: tocsin_storage_writes_failing{job="tocsin", instance="a", store="database"}
        values: 1x60
      - series: tocsin_storage_writes_failing{job="tocsin", instance="a", store="history"}
        values: 1x60
      - series: tocsin_storage_changes_unreplicated{job="tocsin", instance="a"}
        values: 1x60
      - series: tocsin_storage_writes_failing{job="tocsin", instance="b", store="disk"}
        values: 0x13 1 0x46
      - series: tocsin_storage_write_errors_total{job="tocsin", instance="b"}
        values: 0x13 2x46
      - series: tocsin_history_events_lost_total{job="tocsin", instance="b"}
        values: 0x5 3x55
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 19m
        exp_samples:
          - { labels: '{alertname="TocsinStorageNotWritable", instance="a"}', value: 1 }
          - { labels: '{alertname="TocsinDatabaseAway", instance="a"}', value: 1 }
          - { labels: '{alertname="TocsinChangesNotReplicated", instance="a"}', value: 1 }
          - { labels: '{alertname="TocsinHistoryNotWritable", instance="a"}', value: 1 }
          - { labels: '{alertname="TocsinHistoryNotWritable", instance="b"}', value: 1 }

  - name: a locked or foreign data directory raises one alert that names the cause, but not during a rollout
    interval: 1m
    input_series:
      - series: tocsin_storage_directory_unavailable{job="tocsin", instance="a", reason="in_use"}
        values: 1x60
      - series: tocsin_storage_directory_unavailable{job="tocsin", instance="a", reason="access_denied"}
        values: 0x60
      - series: tocsin_storage_writes_failing{job="tocsin", instance="a", store="disk"}
        values: 1x60
      - series: tocsin_storage_writes_failing{job="tocsin", instance="a", store="history"}
        values: 1x60
      - series: tocsin_storage_directory_unavailable{job="tocsin", instance="b", reason="access_denied"}
        values: 1x60
      - series: tocsin_storage_directory_unavailable{job="tocsin", instance="c", reason="in_use"}
        values: 0x12 1x2 0x45
      - series: up{job="tocsin", instance="a"}
        values: 1x60
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - { labels: '{alertname="TocsinDataDirectoryInUse", instance="a"}', value: 1 }
          - { labels: '{alertname="TocsinDataDirectoryAccessDenied", instance="b"}', value: 1 }

  - name: rejected senders alert only if the rejections continue
    interval: 1m
    input_series:
      - series: tocsin_web_refused_senders_total{job="tocsin", instance="a"}
        values: 0+1x60
      - series: tocsin_web_refused_senders_total{job="tocsin", instance="b"}
        values: 0x12 1x48
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - { labels: '{alertname="TocsinSendersRefused", instance="a"}', value: 1 }

  - name: rejected posts warn only if they continue, unlike a short scan
    interval: 1m
    input_series:
      - series: tocsin_alert_posts_rejected_total{job="tocsin", instance="a", reason="path"}
        values: 0+1x60
      - series: tocsin_alert_posts_rejected_total{job="tocsin", instance="b", reason="body"}
        values: 0x10 0+50x8 400x40
    promql_expr_test:
      - expr: count by (alertname, instance, severity) (ALERTS{alertstate="firing"})
        eval_time: 22m
        exp_samples:
          - {
              labels: '{alertname="TocsinAlertPostsRejected", instance="a", severity="warning"}',
              value: 1,
            }

  - name: a single rejection at the heap limit alerts immediately
    interval: 1m
    input_series:
      - series: tocsin_alerts_heap_limited_total{job="tocsin", instance="a", origin="source"}
        values: 0x14 1x45
      - series: tocsin_alerts_heap_limited_total{job="tocsin", instance="b", origin="source"}
        values: 0x60
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - { labels: '{alertname="TocsinHeapLimitReached", instance="a"}', value: 1 }

  - name: a lasting clock skew alerts in either direction, and one delayed message does not
    interval: 1m
    input_series:
      - series: tocsin_cluster_clock_offset_seconds{job="tocsin", instance="a", peer="b"}
        values: -120x60
      - series: tocsin_cluster_clock_offset_seconds{job="tocsin", instance="c", peer="d"}
        values: 0x13 9 9 0x45
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - { labels: '{alertname="TocsinClockSkew", instance="a"}', value: 1 }

  - name: skipped references alert only on the replica that has them
    interval: 1m
    input_series:
      - series: tocsin_build_info{job="tocsin", instance="a"}
        values: 1x60
      - series: tocsin_config_skipped_references{job="tocsin", instance="a"}
        values: 2x60
      - series: tocsin_config_skipped_references{job="tocsin", instance="b"}
        values: 0x60
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - { labels: '{alertname="TocsinConfigReferencesSkipped", instance="a"}', value: 1 }

  - name: a team's file is invalid
    interval: 1m
    input_series:
      - series: tocsin_build_info{job="tocsin", instance="a"}
        values: 1x60
      - series: tocsin_config_team_file_invalid{job="tocsin", instance="a", file="teams/db.yml", fallback="main_routes"}
        values: 1x60
    alert_rule_test:
      - alertname: TocsinTeamFileInvalid
        eval_time: 15m
        exp_alerts:
          - exp_labels:
              {
                severity: warning,
                job: tocsin,
                instance: a,
                file: teams/db.yml,
                fallback: main_routes,
              }
            exp_annotations:
              summary: A team's file is invalid.
              description: a rejected teams/db.yml. The alerts of that team follow the routes of the main file. Its log and `tocsin check-config` show the error.

  - name: a job with another name is recognized, also after it has gone down, and other jobs are ignored
    interval: 1m
    input_series:
      - series: tocsin_build_info{job="main-alertmanager", instance="a"}
        values: 1x5 stale
      - series: up{job="main-alertmanager", instance="a"}
        values: 1x5 0x60
      - series: up{job="node", instance="b"}
        values: 0x60
    promql_expr_test:
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 40m
        exp_samples:
          - { labels: '{alertname="TocsinDown", job="main-alertmanager"}', value: 1 }
          - { labels: '{alertname="TocsinClusterDown", job="main-alertmanager"}', value: 1 }

  - name: replicas with different extensions files are inconsistent
    interval: 1m
    input_series:
      - series: tocsin_config_extensions_hash{job="tocsin", instance="a"}
        values: 17x60
      - series: tocsin_config_extensions_hash{job="tocsin", instance="b"}
        values: 0x60
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 40m
        exp_samples:
          - { labels: '{alertname="TocsinConfigInconsistent"}', value: 1 }

  - name: the first template failure alerts for ten minutes, but an old one in a new Prometheus does not
    interval: 1m
    input_series:
      - series: up{job="tocsin", instance="a"}
        values: 1x60
      - series: tocsin_template_failures_total{job="tocsin", instance="a", receiver="ops", outcome="plain"}
        values: _x20 1x40
      - series: up{job="tocsin", instance="b"}
        values: _x20 1x40
      - series: process_start_time_seconds{job="tocsin", instance="b"}
        values: _x20 0x40
      - series: tocsin_template_failures_total{job="tocsin", instance="b", receiver="ops", outcome="plain"}
        values: _x20 1x40
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 21m
        exp_samples:
          - { labels: '{alertname="TocsinTemplateFailing", instance="a"}', value: 1 }
      - expr: ALERTS
        eval_time: 31m
        exp_samples: []

  - name: failures between startup and the first scrape alert for ten minutes
    interval: 1m
    input_series:
      - series: process_start_time_seconds{job="tocsin", instance="a"}
        values: _x20 1190x40
      - series: tocsin_template_failures_total{job="tocsin", instance="a", receiver="ops", outcome="plain"}
        values: _x20 1x40
      - series: tocsin_alerts_heap_limited_total{job="tocsin", instance="a", origin="storage"}
        values: _x20 500x40
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 21m
        exp_samples:
          - { labels: '{alertname="TocsinTemplateFailing"}', value: 1 }
          - { labels: '{alertname="TocsinHeapLimitReached"}', value: 1 }
      - expr: ALERTS
        eval_time: 31m
        exp_samples: []

  - name: buttons alert without any connection or with an unstable one, but not for a standby replica or a short outage
    interval: 1m
    input_series:
      - series: tocsin_button_connected{job="tocsin", instance="a", service="ntfy"}
        values: 1x15 0 0 0 1x15
      - series: tocsin_button_connection_failures_total{job="tocsin", instance="a", service="ntfy"}
        values: 0x15 6 9 12 12x15
      - series: tocsin_button_connected{job="tocsin", instance="b", service="ntfy"}
        values: 0x30
      - series: tocsin_button_connected{job="tocsin", instance="a", service="slack"}
        values: 0x30
      - series: tocsin_button_connected{job="tocsin", instance="a", service="telegram"}
        values: 1x30
      - series: tocsin_button_connection_failures_total{job="tocsin", instance="a", service="telegram"}
        values: 0+1x30
    promql_expr_test:
      - expr: count by (service) (ALERTS{alertname="TocsinButtonsDisconnected", alertstate="firing"})
        eval_time: 25m
        exp_samples:
          - { labels: '{service="slack"}', value: 1 }
          - { labels: '{service="telegram"}', value: 1 }

  - name: buttons do not alert once another replica has replaced a listener that cannot connect
    interval: 1m
    input_series:
      - series: tocsin_button_connected{job="tocsin", instance="a", service="ntfy"}
        values: 1x10 0x30
      - series: tocsin_button_connection_failures_total{job="tocsin", instance="a", service="ntfy"}
        values: 0x10 6+2x30
      - series: tocsin_button_connected{job="tocsin", instance="b", service="ntfy"}
        values: 0x11 1x29
    promql_expr_test:
      - expr: max_over_time(ALERTS{alertstate="firing", alertname="TocsinButtonsDisconnected"}[40m])
        eval_time: 40m
        exp_samples: []
