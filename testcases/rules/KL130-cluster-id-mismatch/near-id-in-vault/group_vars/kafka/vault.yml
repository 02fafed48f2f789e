vault_cluster: q1Sh-9_ISia_zwGINzRvyQ
