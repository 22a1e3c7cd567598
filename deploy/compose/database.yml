# The same replicas, sharing a PostgreSQL database instead of using gossip (docs/operations/postgresql.md):
#
#     docker compose -f deploy/compose/compose.yml -f deploy/compose/database.yml up --build

x-tocsin: &tocsin
  command:
    - --config.file=/etc/alertmanager/alertmanager.yml
    - --storage.path=/alertmanager
    - --storage.url=postgres://tocsin:tocsin@postgres:5432/tocsin

services:
  tocsin-1: *tocsin
  tocsin-2: *tocsin
  tocsin-3: *tocsin

  # Reachable only from the other containers. The password is for local testing.
  postgres:
    image: postgres:17-alpine
    environment: { POSTGRES_USER: tocsin, POSTGRES_PASSWORD: tocsin }
    volumes: ['postgres:/var/lib/postgresql/data']
    networks: [inside]

volumes:
  postgres:
