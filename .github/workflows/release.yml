# Releases a tag such as v1.2.3: the single-file page, the site as an archive, and the CLI for three systems.
# Started by hand, it builds and tries the same files, keeps them as artifacts of the run, and publishes nothing.
name: release

on:
  push:
    tags: ['v*']
  workflow_dispatch:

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
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - name: Compare the tag with the version
        if: github.ref_type == 'tag'
        run: hosting/check-tag.sh "$TAG"

  test:
    needs: version
    uses: ./.github/workflows/test.yml
    with:
      options: --all

  site:
    needs: version
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - name: Install Rust
        run: rustup toolchain install 1.100.1 --profile minimal && rustup default 1.100.1
      - name: Build the site and the single-file page
        run: cargo xtask single-file raftglass.html
      - name: Archive the site
        run: mv dist raftglass-site && tar --create --gzip --file raftglass-site.tar.gz raftglass-site
      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        with:
          name: raftglass-site
          path: |
            raftglass.html
            raftglass-site.tar.gz
          if-no-files-found: error

  cli:
    needs: version
    strategy:
      fail-fast: false
      matrix:
        include:
          # musl links statically, so the binary does not depend on the glibc of the runner.
          - { runner: ubuntu-24.04, system: linux-x86_64, target: x86_64-unknown-linux-musl }
          - { runner: macos-15, system: macos-aarch64, target: aarch64-apple-darwin }
          - { runner: windows-2025, system: windows-x86_64, target: x86_64-pc-windows-msvc, extension: .exe }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 60
    env:
      NAME: raftglass-${{ matrix.system }}
      EXTENSION: ${{ matrix.extension }}
      TRIPLE: ${{ matrix.target }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - name: Install Rust
        run: rustup toolchain install 1.100.1 --profile minimal --target "$TRIPLE" && rustup default 1.100.1
      # The Visual C++ runtime is not part of Windows, so it is linked statically. Unlike RUSTFLAGS, `--config` does not
      # reach the nested build of the web app.
      - name: Build the CLI
        run: |
          cargo build --locked --profile lto --package raftglass --target "$TRIPLE" \
            --config 'target.x86_64-pc-windows-msvc.rustflags = ["-Ctarget-feature=+crt-static"]'
          cp "target/$TRIPLE/lto/raftglass$EXTENSION" "$NAME$EXTENSION"
      # The runner has that runtime, so running the binary would not show the dependency.
      - name: Check that it needs no Visual C++ runtime
        if: runner.os == 'Windows'
        run: |
          if grep --quiet --ignore-case 'vcruntime[0-9_]*\.dll' "$NAME$EXTENSION"; then
            echo "::error::$NAME$EXTENSION imports the Visual C++ runtime."
            exit 1
          fi
      - name: Try checking, grading and serving
        run: hosting/try-cli.sh "./$NAME$EXTENSION"
      - name: Archive it with its licences
        run: |
          mkdir -p "archive/$NAME"
          cp "$NAME$EXTENSION" "archive/$NAME/raftglass$EXTENSION"
          cargo xtask licenses "archive/$NAME"
          tar --create --gzip --file "$NAME.tar.gz" -C archive "$NAME"
      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        with:
          name: ${{ env.NAME }}
          path: |
            ${{ env.NAME }}${{ matrix.extension }}
            ${{ env.NAME }}.tar.gz
          if-no-files-found: error

  publish:
    needs: [test, site, cli]
    if: github.event_name == 'push'
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: write
    env:
      GH_TOKEN: ${{ github.token }}
    steps:
      - uses: actions/download-artifact@9000827ccba6bdab643e8b6fd33ac0654aef8333 # v8.0.2
        with:
          pattern: raftglass-*
          merge-multiple: true
      - name: Add checksums
        run: sha256sum raftglass* > SHA256SUMS
      # The release stays a draft until every file is uploaded.
      - name: Create a draft release
        run: |
          gh release create "$TAG" --draft --verify-tag --title "Raftglass ${TAG#v}" raftglass* SHA256SUMS --notes \
            "To try Raftglass, download \`raftglass.html\` and open it. It needs no network. The CLI's archives include its licences."
      - name: Publish the release
        run: gh release edit "$TAG" --draft=false

  # A version on GitHub Pages never changes, so it is published last.
  pages:
    needs: publish
    uses: ./.github/workflows/pages.yml
    permissions:
      contents: write
      pages: write
