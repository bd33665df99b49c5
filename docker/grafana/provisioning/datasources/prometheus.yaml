apiVersion: 1
datasources:
  - name: Prometheus
    # The dashboard refers to this id.
    uid: umpire-prometheus
    type: prometheus
    url: http://prometheus:9090
    isDefault: true
