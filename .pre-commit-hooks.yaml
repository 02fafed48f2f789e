# The hook, built by cargo. Without a Rust toolchain: dist/pre-commit/.
# A cluster is more than the staged files: the whole repository is read whenever a file that may configure one changes.
- id: kraftlint
  name: kraftlint
  description: Check the Apache Kafka clusters (KRaft) that this repository configures
  entry: kraftlint --allow-empty
  language: rust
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
  language: rust
  always_run: true
  pass_filenames: false
  require_serial: true
