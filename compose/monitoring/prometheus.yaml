# An example for a Prometheus in the network of ../compose.yaml. It finds every container of every
# program by DNS, and keeps doing so while you add and remove some. Shared/Manual/host/monitoring.md says how to start it.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files: [alerts.yaml]

scrape_configs:
  - job_name: larder
    dns_sd_configs:
      - names: [gateway, sync-batcher, ring-router, storage-replica, bridge]
        type: A
        port: 9090
        refresh_interval: 15s
    # The label `job` is the name of the program.
    relabel_configs:
      - {source_labels: [__meta_dns_name], target_label: job}
