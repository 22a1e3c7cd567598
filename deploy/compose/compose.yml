# Three replicas of Tocsin, a Prometheus that sends to all of them, a mail catcher and a webhook that logs notifications.
#
#     docker compose -f deploy/compose/compose.yml up --build
#
# Replicas: http://localhost:9093, :9094 and :9095. Prometheus: http://localhost:9090. Email: http://localhost:8025.
# Webhook notifications: `docker compose -f deploy/compose/compose.yml logs -f webhook`.
# To test failover: `docker compose -f deploy/compose/compose.yml stop tocsin-1`.

name: tocsin

x-tocsin: &tocsin
  image: tocsin
  build:
    context: ../..
    dockerfile: deploy/docker/Dockerfile
  command:
    - --config.file=/etc/alertmanager/alertmanager.yml
    - --storage.path=/alertmanager
    - --cluster.peer=tocsin-1:9094
    - --cluster.peer=tocsin-2:9094
    - --cluster.peer=tocsin-3:9094
  read_only: true
  cap_drop: [ALL]
  security_opt: ['no-new-privileges:true']
  restart: unless-stopped
  # Time to finish notifications in flight and leave the cluster.
  stop_grace_period: 30s
  networks: [inside]

services:
  tocsin-1:
    <<: *tocsin
    ports: ['127.0.0.1:9093:9093']
    volumes: ['./tocsin.yml:/etc/alertmanager/alertmanager.yml:ro', 'tocsin-1:/alertmanager']
  tocsin-2:
    <<: *tocsin
    ports: ['127.0.0.1:9094:9093']
    volumes: ['./tocsin.yml:/etc/alertmanager/alertmanager.yml:ro', 'tocsin-2:/alertmanager']
  tocsin-3:
    <<: *tocsin
    ports: ['127.0.0.1:9095:9093']
    volumes: ['./tocsin.yml:/etc/alertmanager/alertmanager.yml:ro', 'tocsin-3:/alertmanager']

  prometheus:
    image: prom/prometheus:latest
    command: ['--config.file=/etc/prometheus/prometheus.yml']
    ports: ['127.0.0.1:9090:9090']
    volumes:
      - ./prometheus.yml:/etc/prometheus/prometheus.yml:ro
      - ./rules.yml:/etc/prometheus/rules.yml:ro
      - ../mixin/alerts.yml:/etc/prometheus/tocsin-alerts.yml:ro
    networks: [inside]

  mail:
    image: axllent/mailpit:latest
    ports: ['127.0.0.1:8025:8025']
    networks: [inside]

  webhook:
    image: node:26-slim
    command: [node, /webhook.js]
    volumes: ['./webhook.js:/webhook.js:ro']
    stop_signal: SIGKILL
    networks: [inside]

networks:
  inside:

volumes:
  tocsin-1:
  tocsin-2:
  tocsin-3:
