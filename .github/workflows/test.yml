# Runs the three parts of `cargo xtask test` side by side for every change, and with `--all` once a week and before a
# release. Windows and macOS run only `cargo test`.
name: test

on:
  pull_request:
  workflow_call: # by main.yml, weekly.yml and release.yml
    inputs:
      options:
        description: The options of `cargo xtask test`
        type: string
        default: ''

permissions:
  contents: read

env:
  CARGO_INCREMENTAL: 0 # the cache keeps only dependencies

jobs:
  checks:
    strategy:
      fail-fast: false
      matrix:
        part: [lints, native, browser]
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - name: Install Rust
        run: rustup toolchain install 1.100.1 --profile minimal && rustup default 1.100.1
      - uses: Swatinem/rust-cache@d1527c8f67ef9af357290475d4af4b0fab8f12e0 # v2.9.3
        with:
          key: ${{ matrix.part }}
          cache-bin: false # a restored ~/.cargo/bin can break rustup's proxies on a newer runner image
          cache-on-failure: true
          # The cache would keep the directories of the release tools in target/tmp without their files.
          save-if: ${{ !contains(inputs.options, '--all') }}
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        if: matrix.part != 'native'
        with:
          node-version: 26
      - name: Install etcd, and check out its scripts
        if: matrix.part == 'native'
        run: |
          sudo apt-get update && sudo apt-get install --yes --no-install-recommends etcd-server etcd-client
          git init --quiet "$RUNNER_TEMP/raft"
          cd "$RUNNER_TEMP/raft"
          git fetch --depth 1 https://github.com/etcd-io/raft cdfbeed3149e6dd1c7881853d8ed5993ffcd6be2
          git checkout --quiet FETCH_HEAD
          echo "RAFTGLASS_ETCD_SCRIPTS=$PWD" >> "$GITHUB_ENV"
      # xtask installs system packages only as root.
      - name: Install the tools that read a printed lecture
        if: matrix.part == 'browser'
        run: sudo apt-get update && sudo apt-get install --yes --no-install-recommends poppler-utils fonts-noto-cjk
      # The runner already has Firefox and geckodriver.
      - name: Install the tools for the release checks
        if: matrix.part == 'browser' && contains(inputs.options, '--all')
        run: sudo apt-get install --yes --no-install-recommends webkit2gtk-driver xvfb hugo jekyll pandoc
      - name: Run the checks
        run: cargo xtask test ${{ matrix.part }} ${{ inputs.options }}
        env:
          CHROME: /usr/bin/google-chrome # the runner's chromedriver matches this browser, not its Chromium

  other-systems:
    strategy:
      fail-fast: false
      matrix:
        runner: [windows-2025, macos-15]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - name: Install Rust
        run: rustup toolchain install 1.100.1 --profile minimal && rustup default 1.100.1
      - uses: Swatinem/rust-cache@d1527c8f67ef9af357290475d4af4b0fab8f12e0 # v2.9.3
        with:
          cache-bin: false # a restored ~/.cargo/bin can break rustup's proxies on a newer runner image
          cache-on-failure: true
      - name: Run the native tests
        run: cargo test --no-fail-fast
