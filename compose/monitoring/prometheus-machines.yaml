# An example for three machines with LARDER_HEALTH_HOST=0.0.0.0. Each writes a file of its own
# instances with `compose/machine targets`. Shared/Manual/host/monitoring.md says how to start it.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files: [alerts.yaml]

scrape_configs:
  - job_name: larder
    file_sd_configs:
      - files: [targets-*.yaml]
