# Do the real programs still say what is committed? Not needed for a change to go in.
name: oracle
on:
  schedule:
    - cron: "23 3 * * 1"
  workflow_dispatch:
  pull_request:
    paths: ["oracle/**", "crates/knowledge/catalog/**", "testcases/oracle/**"]

permissions: {}

concurrency:
  group: oracle-${{ github.ref }}
  cancel-in-progress: true

jobs:
  check:
    runs-on: ubuntu-24.04
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - run: sudo apt-get update && sudo apt-get install --yes kcat
      - uses: actions/setup-python@6d4fd22b20465ccc0f7354476588e8df7c9ca0e0 # v7.1.0
        with:
          python-version: "3.15"
      - run: oracle/check
