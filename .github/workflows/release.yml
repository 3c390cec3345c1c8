# Releases a tag such as v1.2.3: the single-file page, the site as an archive, and the CLI for three systems.
# The release stays a draft until every file is uploaded.
name: release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

env:
  GH_REPO: ${{ github.repository }}
  TAG: ${{ github.ref_name }}

defaults:
  run:
    shell: bash

jobs:
  version:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@8e8c483db84b4bee98b60c0593521ed34d9990e8 # v6.0.1
      - name: Compare the tag with the version
        run: hosting/check-tag.sh "$TAG"

  test:
    needs: version
    uses: ./.github/workflows/test.yml
    with:
      all: true

  draft:
    needs: test
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@8e8c483db84b4bee98b60c0593521ed34d9990e8 # v6.0.1
      - name: Install Rust
        run: rustup toolchain install 1.95.0 --profile minimal && rustup default 1.95.0
      - name: Build the site and the single-file page
        run: cargo xtask single-file raftglass.html
      - name: Archive the site
        run: mv dist raftglass-site && tar --create --gzip --file raftglass-site.tar.gz raftglass-site
      - name: Create a draft release
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          gh release create "$TAG" --draft --verify-tag --title "Raftglass ${TAG#v}" raftglass.html raftglass-site.tar.gz --notes \
            "To try Raftglass, download \`raftglass.html\` and open it. It needs no network. The CLI's archives include its licences."

  cli:
    needs: draft
    strategy:
      matrix:
        include:
          # musl links statically, so the binary does not depend on the glibc of the runner.
          - { runner: ubuntu-24.04, system: linux-x86_64, target: x86_64-unknown-linux-musl }
          - { runner: macos-15, system: macos-aarch64, target: aarch64-apple-darwin }
          - { runner: windows-2025, system: windows-x86_64, target: x86_64-pc-windows-msvc, extension: .exe }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 60
    permissions:
      contents: write
    env:
      NAME: raftglass-${{ matrix.system }}
      EXTENSION: ${{ matrix.extension }}
      TRIPLE: ${{ matrix.target }}
    steps:
      - uses: actions/checkout@8e8c483db84b4bee98b60c0593521ed34d9990e8 # v6.0.1
      - name: Install Rust
        run: rustup toolchain install 1.95.0 --profile minimal --target "$TRIPLE" && rustup default 1.95.0
      - name: Build and run the CLI
        run: |
          cargo build --locked --release --package raftglass --target "$TRIPLE"
          cp "target/$TRIPLE/release/raftglass$EXTENSION" "$NAME$EXTENSION"
          "./$NAME$EXTENSION" check sim/scenarios
      - name: Archive it with its licences
        run: |
          mkdir -p "archive/$NAME"
          cp "$NAME$EXTENSION" "archive/$NAME/raftglass$EXTENSION"
          cargo xtask licenses "archive/$NAME"
          tar --create --gzip --file "$NAME.tar.gz" -C archive "$NAME"
      - name: Add both to the draft
        env:
          GH_TOKEN: ${{ github.token }}
        run: gh release upload "$TAG" --clobber "$NAME$EXTENSION" "$NAME.tar.gz"

  publish:
    needs: cli
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: write
    env:
      GH_TOKEN: ${{ github.token }}
    steps:
      - name: Add checksums
        run: |
          gh release download "$TAG" --pattern 'raftglass*'
          sha256sum raftglass* > SHA256SUMS
          gh release upload "$TAG" --clobber SHA256SUMS
      - name: Publish the release
        run: gh release edit "$TAG" --draft=false

  # A version on GitHub Pages never changes, so it is published last.
  pages:
    needs: publish
    uses: ./.github/workflows/pages.yml
    permissions:
      contents: write
      pages: write
