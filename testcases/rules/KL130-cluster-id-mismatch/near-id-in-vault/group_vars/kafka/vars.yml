cluster: "{{ vault_cluster }}"
