# Several processes on one PostgreSQL; see docs/how-to/containers.md#with-compose.
name: umpire

x-umpire: &umpire
  image: umpire
  restart: unless-stopped
  # The vote watch and running jobs get time to stop between steps.
  stop_grace_period: 35s
  # Every setting in .env reaches both processes. A value under `environment` would win over it, so each is only a default.
  env_file: .env
  environment: &environment
    DATABASE_URL: ${DATABASE_URL:-postgres://umpire:${POSTGRES_PASSWORD:?set it in .env}@postgres:5432/umpire}
    UMPIRE_KEK_FILE: ${UMPIRE_KEK_FILE:-/run/secrets/kek}
    # Only Prometheus may scrape without a token.
    UMPIRE_METRICS_ALLOW: ${UMPIRE_METRICS_ALLOW:-172.16.87.200/32}
  secrets: [kek]
  # For settings that name a directory to write to, or a file to read.
  volumes: ['data:/data', './files:/files:ro']
  networks: [default, monitoring]
  depends_on:
    postgres: { condition: service_healthy }

services:
  api:
    <<: *umpire
    build: { context: .., dockerfile: docker/Dockerfile }
    environment:
      <<: *environment
      UMPIRE_ROLE: api
      UMPIRE_ADMIN_TOKEN: ${UMPIRE_ADMIN_TOKEN:?set it in .env}
    ports: ['127.0.0.1:8750:8750']

  worker:
    <<: *umpire
    environment:
      <<: *environment
      UMPIRE_ROLE: worker

  postgres:
    image: postgres:17-bookworm
    restart: unless-stopped
    environment:
      POSTGRES_DB: umpire
      POSTGRES_USER: umpire
      POSTGRES_PASSWORD: ${POSTGRES_PASSWORD:?set it in .env}
    volumes: ['postgres:/var/lib/postgresql/data']
    healthcheck:
      test: [CMD, pg_isready, --username=umpire, --dbname=umpire]
      interval: 5s

  # Metrics, alert rules and a dashboard: docker compose --profile monitoring up. See docs/how-to/monitoring.md#prometheus-and-grafana.
  prometheus:
    image: prom/prometheus:v3.5.0
    profiles: [monitoring]
    restart: unless-stopped
    configs:
      - source: prometheus
        target: /etc/prometheus/prometheus.yml
      - source: prometheus-rules
        target: /etc/prometheus/umpire.rules.yml
    volumes: ['prometheus:/prometheus']
    networks:
      monitoring: { ipv4_address: 172.16.87.200 }

  grafana:
    image: grafana/grafana:12.1.1
    profiles: [monitoring]
    restart: unless-stopped
    environment:
      # Anonymous, read-only access: everything it shows is provisioned from these files.
      GF_AUTH_ANONYMOUS_ENABLED: 'true'
      GF_AUTH_ANONYMOUS_ORG_ROLE: Viewer
      GF_AUTH_DISABLE_LOGIN_FORM: 'true'
      GF_AUTH_BASIC_ENABLED: 'false'
    configs:
      - source: grafana-datasource
        target: /etc/grafana/provisioning/datasources/prometheus.yaml
      - source: grafana-dashboards
        target: /etc/grafana/provisioning/dashboards/umpire.yaml
      - source: grafana-umpire
        target: /etc/grafana/dashboards/umpire.json
    ports: ['127.0.0.1:3000:3000']
    networks: [monitoring]
    volumes: ['grafana:/var/lib/grafana']

networks:
  # Compose's default network assigns addresses dynamically, but Prometheus is recognised by a fixed address outside the dynamic
  # range. If Docker says that this range is in use, change it in all three places.
  monitoring:
    ipam:
      config: [{ subnet: 172.16.87.0/24, ip_range: 172.16.87.0/25 }]

configs:
  prometheus:
    file: ./prometheus/prometheus.yml
  prometheus-rules:
    file: ./prometheus/umpire.rules.yml
  grafana-datasource:
    file: ./grafana/provisioning/datasources/prometheus.yaml
  grafana-dashboards:
    file: ./grafana/provisioning/dashboards/umpire.yaml
  grafana-umpire:
    file: ./grafana/dashboards/umpire.json

volumes:
  data:
  postgres:
  prometheus:
  grafana:

secrets:
  kek:
    file: ./secrets/kek
