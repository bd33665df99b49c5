# Scrapes each process of Umpire; see docs/how-to/monitoring.md#prometheus-and-grafana.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - umpire.rules.yml

scrape_configs:
  - job_name: umpire
    static_configs:
      - targets: ['api:8750', 'worker:8750']
