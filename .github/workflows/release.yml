# A release: push a tag like v1.2.3. Everything is built before anything is published.
#
# Set up once: a trusted publisher on PyPI for this workflow, and the environment `release`, which may ask for a review.
# https://docs.pypi.org/trusted-publishers/
# Also choose GitHub Actions as the source of Pages, and let the environment `github-pages` deploy from the tags `v*`.
name: release
on:
  push:
    tags: ["v[0-9]*"]

permissions: {}

concurrency:
  group: release-${{ github.ref }}
  cancel-in-progress: false

jobs:
  check:
    runs-on: ubuntu-24.04
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - run: dist/release check "$GITHUB_REF_NAME"
      - run: .ci/run

  # Each on a machine of its own kind: the program writes its completions and manual page itself.
  archive:
    needs: check
    name: archive ${{ matrix.target }}
    runs-on: ${{ matrix.runner }}
    permissions:
      contents: read
    strategy:
      matrix:
        include:
          - { target: x86_64-unknown-linux-musl, runner: ubuntu-24.04 }
          - { target: aarch64-unknown-linux-musl, runner: ubuntu-24.04-arm }
          - { target: x86_64-apple-darwin, runner: macos-15-intel }
          - { target: aarch64-apple-darwin, runner: macos-15 }
          - { target: x86_64-pc-windows-msvc, runner: windows-2025 }
    defaults:
      run:
        shell: bash
    env:
      TARGET: ${{ matrix.target }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - if: runner.os == 'Linux'
        run: sudo apt-get install --yes musl-tools
      - run: rustup target add "$TARGET"
      - run: dist/release build "$TARGET" archives
      - if: runner.os == 'Linux'
        run: dist/try-action archives
      - uses: actions/upload-artifact@043fb46d1a93c77aae656e7c1c64a875d1fc6a0a # v7.0.1
        with:
          name: archive-${{ matrix.target }}
          path: archives/*.tar.gz
          if-no-files-found: error

  wheel:
    needs: check
    name: wheel ${{ matrix.target }} ${{ matrix.manylinux }}
    runs-on: ${{ matrix.runner }}
    permissions:
      contents: read
    strategy:
      matrix:
        include:
          - { target: x86_64-unknown-linux-gnu, manylinux: "2014", runner: ubuntu-24.04 }
          - { target: aarch64-unknown-linux-gnu, manylinux: "2014", runner: ubuntu-24.04-arm }
          - { target: x86_64-unknown-linux-musl, manylinux: musllinux_1_2, runner: ubuntu-24.04 }
          - { target: aarch64-unknown-linux-musl, manylinux: musllinux_1_2, runner: ubuntu-24.04-arm }
          - { target: x86_64-apple-darwin, manylinux: "off", runner: macos-15-intel }
          - { target: aarch64-apple-darwin, manylinux: "off", runner: macos-15 }
          - { target: x86_64-pc-windows-msvc, manylinux: "off", runner: windows-2025 }
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: PyO3/maturin-action@e83996d129638aa358a18fbd1dfb82f0b0fb5d3b # v1.51.0
        with:
          target: ${{ matrix.target }}
          manylinux: ${{ matrix.manylinux }}
          args: --profile dist --locked --out wheels
      - uses: actions/upload-artifact@043fb46d1a93c77aae656e7c1c64a875d1fc6a0a # v7.0.1
        with:
          name: wheel-${{ matrix.target }}
          path: wheels/*.whl
          if-no-files-found: error

  # Pushed under a tag for each kind of machine; `publish` gives the pair its name.
  image:
    needs: check
    name: image ${{ matrix.arch }}
    runs-on: ${{ matrix.runner }}
    permissions:
      contents: read
      packages: write # to push the image
    strategy:
      matrix:
        include:
          - { arch: amd64, runner: ubuntu-24.04 }
          - { arch: arm64, runner: ubuntu-24.04-arm }
    env:
      IMAGE: ghcr.io/${{ github.repository }}
      ARCH: ${{ matrix.arch }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - run: docker build --file Containerfile --tag "$IMAGE:${GITHUB_REF_NAME#v}-$ARCH" .
      - name: The image lints what is mounted
        run: |
          code=0
          docker run --rm --volume "$PWD/examples/three-hosts:/src:ro" "$IMAGE:${GITHUB_REF_NAME#v}-$ARCH" --format concise || code=$?
          test "$code" = 1
      - name: Push
        env:
          TOKEN: ${{ github.token }}
        run: |
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$TOKEN"
          docker push "$IMAGE:${GITHUB_REF_NAME#v}-$ARCH"

  # The book with the playground.
  site:
    needs: check
    runs-on: ubuntu-24.04
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - run: rustup target add wasm32-unknown-unknown && cargo install mdbook --version 0.4.52 --locked
      - run: KRAFTLINT_HOME="$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$GITHUB_REF_NAME" docs/build
      - run: docs/playground/build
      - uses: actions/upload-pages-artifact@fc324d3547104276b827a68afc52ff2a11cc49c9 # v5.0.0
        with:
          path: target/book/html
          # The review of a release may take longer than the default, one day.
          retention-days: 30

  publish:
    needs: [archive, wheel, image, site]
    runs-on: ubuntu-24.04
    environment: release
    permissions:
      contents: write # to make the release
      packages: write # to name the image
      id-token: write # to sign the attestations
      attestations: write # to store them
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          pattern: archive-*
          path: archives
          merge-multiple: true
      - run: dist/release sums archives
      - uses: actions/attest-build-provenance@a2bbfa25375fe432b6a289bc6b6cd05ecd0c4c32 # v4.1.0
        with:
          subject-checksums: archives/SHA256SUMS
      - name: Name the image
        env:
          IMAGE: ghcr.io/${{ github.repository }}
          TOKEN: ${{ github.token }}
        run: |
          version="${GITHUB_REF_NAME#v}"
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$TOKEN"
          docker buildx imagetools create --tag "$IMAGE:$version" --tag "$IMAGE:latest" \
            "$IMAGE:$version-amd64" "$IMAGE:$version-arm64"
      - name: Make the release
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          dist/release notes "${GITHUB_REF_NAME#v}" >notes.md
          gh release create "$GITHUB_REF_NAME" --verify-tag --title "$GITHUB_REF_NAME" --notes-file notes.md archives/*

  pypi:
    needs: publish
    runs-on: ubuntu-24.04
    environment: release
    permissions:
      id-token: write # trusted publishing: no password
    steps:
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          pattern: wheel-*
          path: dist
          merge-multiple: true
      - uses: pypa/gh-action-pypi-publish@cef221092ed1bacb1cc03d23a2d87d1d172e277b # v1.14.0

  pages:
    needs: publish
    runs-on: ubuntu-24.04
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    permissions:
      pages: write # to publish the site
      id-token: write # to prove which run made it
    steps:
      - id: deploy
        uses: actions/deploy-pages@cd2ce8fcbc39b97be8ca5fce6e763baed58fa128 # v5.0.0
