name: ci
on:
  pull_request:
  push:
    branches: [main]

permissions: {}

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    runs-on: ubuntu-24.04
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      # It installs Helm and Kustomize with the conda of the runner.
      - run: .ci/run

  # The README's first command, in a clone as git on Windows makes it.
  example:
    strategy:
      fail-fast: false
      matrix:
        runner: [windows-2025, macos-15]
    runs-on: ${{ matrix.runner }}
    permissions:
      contents: read
    defaults:
      run:
        shell: bash
    steps:
      - run: git config --global core.autocrlf true && git config --global core.symlinks false
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - run: .ci/example

  # What surrounds the program: scripts, workflows, the action on a release made here.
  dist:
    runs-on: ubuntu-24.04
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - run: shellcheck .ci/run .ci/tools oracle/check dist/release dist/try-* dist/action/*
      - run: pipx run zizmor==1.32.0 --offline .
      - run: sudo apt-get install --yes musl-tools && rustup target add x86_64-unknown-linux-musl
      - run: dist/try-action
