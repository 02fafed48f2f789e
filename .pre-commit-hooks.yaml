# A cluster is more than the staged files, so the whole repository is read. pre-commit does not count a deleted file as a change, so
# the hooks always run; `files` only applies if you set `always_run: false`. pre-commit puts unstaged edits aside, and
# --tracked leaves out untracked files, so the hooks see what is committed. It hides the output of a hook that passes, but a
# repair passes and has steps to take: hence `verbose`.

# Built by cargo.
- id: kraftlint
  name: kraftlint
  description: Check the configuration of the Apache Kafka (KRaft) clusters in this repository
  entry: kraftlint --tracked --allow-empty
  language: rust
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
  language: rust
  always_run: true
  pass_filenames: false
  require_serial: true

# The same with the kraftlint that is in PATH.
- id: kraftlint-system
  name: kraftlint
  description: Check the configuration of the Apache Kafka (KRaft) clusters in this repository
  entry: kraftlint --tracked --allow-empty
  language: system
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
- id: kraftlint-changes-system
  name: kraftlint changes
  description: Check how this commit affects the running Apache Kafka clusters
  entry: kraftlint changes --since HEAD --brief --tracked --allow-empty
  verbose: true
  language: system
  always_run: true
  pass_filenames: false
  require_serial: true
