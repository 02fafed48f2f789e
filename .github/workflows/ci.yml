name: ci
on:
  pull_request:
  push:
    branches: [main]

permissions: {}

env:
  # A newer clippy has new warnings, and `.ci/run` denies them all.
  RUSTUP_TOOLCHAIN: 1.100.1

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
      - run: rustup toolchain install "$RUSTUP_TOOLCHAIN" --no-self-update --profile minimal --component clippy,rustfmt --target wasm32-unknown-unknown
      - uses: actions/setup-python@6d4fd22b20465ccc0f7354476588e8df7c9ca0e0 # v7.1.0
        with:
          python-version: "3.15"
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with:
          node-version: 26
          package-manager-cache: false
      # It installs Helm and Kustomize with the conda of the runner.
      - run: .ci/run

  # As users install it: with our oldest Rust, and without the features that only the dependencies of tests turn on.
  linux:
    runs-on: ubuntu-24.04
    permissions:
      contents: read
    env:
      RUSTUP_TOOLCHAIN: 1.100.0
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - run: rustup toolchain install "$RUSTUP_TOOLCHAIN" --no-self-update --profile minimal
      - run: cargo install --locked --debug --path . --root target/installed
      - run: .ci/systems/examples target/installed/bin/kraftlint >linux.txt
      - uses: actions/upload-artifact@043fb46d1a93c77aae656e7c1c64a875d1fc6a0a # v7.0.1
        with:
          name: linux
          path: linux.txt

  # The README's two commands, and the checks of `.ci/windows`, in a clone as git on Windows makes it.
  example:
    needs: linux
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
      - run: rustup toolchain install "$RUSTUP_TOOLCHAIN" --no-self-update --profile minimal
      - uses: actions/setup-python@6d4fd22b20465ccc0f7354476588e8df7c9ca0e0 # v7.1.0
        with:
          python-version: "3.15"
      - run: .ci/example
      - run: cargo test --locked
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          name: linux
          path: target
      - run: .ci/systems/examples target/debug/kraftlint | diff target/linux.txt -
      - if: runner.os == 'Windows'
        shell: pwsh
        run: |
          New-Item -ItemType Directory C:\trial
          New-SmbShare -Name share -Path C:\trial -FullAccess $env:USERNAME
          python .ci/systems/windows_paths.py --folder C:\trial --name C:\trial --share "\\$env:COMPUTERNAME\share" "$PWD\target\debug\kraftlint.exe"

  image:
    runs-on: ubuntu-24.04
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - run: dist/try-image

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
      - run: sudo apt-get update && sudo apt-get install --yes musl-tools
      - run: rustup toolchain install "$RUSTUP_TOOLCHAIN" --no-self-update --profile minimal --target x86_64-unknown-linux-musl
      - run: dist/try-action
