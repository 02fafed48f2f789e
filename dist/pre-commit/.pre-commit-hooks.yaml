# The hooks of the repository, installed from a wheel that you have built and put where pip finds it.
- id: kraftlint
  name: kraftlint
  description: Check the configuration of the Apache Kafka (KRaft) clusters in this repository
  entry: kraftlint --tracked --allow-empty
  language: python
  always_run: true
  files: |-
    (?ix)(
      \.(ya?ml|properties|env|sh|bash|service|container|mk|j2|conf|cfg|tftpl|tpl|tmpl|template|json|dockerfile|ini|inv)
      | (^|/)(\.?env|dockerfile|containerfile|inventory|[^/]*hosts)(\.[^/]*)?
      | (^|/)((inventory|inventories|environments|group_vars|host_vars|envs?)/.*|production|staging)
      | (^|/)(\.?kraftlint\.toml|(gnu)?makefile|(user[-_]?data|cloud-config|cloud-init)(\.txt)?)
    )$
  pass_filenames: false
  require_serial: true
- id: kraftlint-changes
  name: kraftlint changes
  description: Check how this commit affects the running Apache Kafka clusters
  entry: kraftlint changes --since HEAD --brief --tracked --allow-empty
  verbose: true
  language: python
  always_run: true
  pass_filenames: false
  require_serial: true
