# Scrapes the hosts, and evaluates the alert rules. Replace the addresses with those of your hosts.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files: [alerts.yaml]

scrape_configs:
  - job_name: ringsim
    scheme: https
    # The hosts' certificate is always valid for localhost, whatever address a host has.
    tls_config: { ca_file: secrets/ca.pem, server_name: localhost }
    static_configs:
      - targets: ["172.28.0.11:7180", "172.28.0.12:7180", "172.28.0.13:7180"]
