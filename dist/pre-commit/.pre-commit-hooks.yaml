# The hook from a wheel, which needs no compiler.
# The staged files may be only part of a cluster, so a change to any possible configuration file checks the whole repository.
- id: kraftlint
  name: kraftlint
  description: Check the Apache Kafka clusters (KRaft) that this repository configures
  entry: kraftlint --allow-empty
  language: python
  files: |-
    (?ix)(
      \.(ya?ml|properties|env|sh|bash|service|container|mk|j2|conf|cfg|tftpl|tpl|tmpl|template|json|dockerfile|ini|inv)
      | (^|/)(\.?env|dockerfile|containerfile|inventory|[^/]*hosts)(\.[^/]*)?
      | (^|/)((inventory|inventories|environments|group_vars|host_vars|envs?)/.*|production|staging)
      | (^|/)(kraftlint\.toml|(gnu)?makefile|(user[-_]?data|cloud-config|cloud-init)(\.txt)?)
    )$
  pass_filenames: false
  require_serial: true
# pre-commit does not count a deleted file as a change, so this one always runs.
- id: kraftlint-changes
  name: kraftlint changes
  description: Check what this commit does to the running Apache Kafka clusters
  entry: kraftlint changes --since HEAD --allow-empty
  language: python
  always_run: true
  pass_filenames: false
  require_serial: true
