# Runs `cargo test` and the rest of `cargo xtask test` side by side for every change, and `--all` once a week and before
# a release. Only `--all` has the full sweeps. Windows and macOS run only `cargo test`.
name: test

on:
  pull_request:
  workflow_call: # by main.yml, weekly.yml and release.yml
    inputs:
      all:
        description: Also run the checks for a release
        type: boolean
        default: false

permissions:
  contents: read

env:
  CARGO_INCREMENTAL: 0 # the cache keeps only dependencies

jobs:
  native:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    env:
      RAFTGLASS_SWEEP: ${{ inputs.all && '100' || '' }}
      PROFILE: ${{ inputs.all && 'sweep' || 'test' }}
    steps:
      - uses: actions/checkout@8e8c483db84b4bee98b60c0593521ed34d9990e8 # v6.0.1
      - name: Install Rust
        run: rustup toolchain install 1.100.1 --profile minimal && rustup default 1.100.1
      - uses: Swatinem/rust-cache@6323deb102c322ba6fcbdcafc7e3dddab59af2b6 # v2.9.2
        with:
          cache-bin: false # a restored ~/.cargo/bin can break rustup's proxies on a newer runner image
          cache-on-failure: true
      - name: Check out etcd's scripts
        run: |
          git init --quiet "$RUNNER_TEMP/raft"
          cd "$RUNNER_TEMP/raft"
          git fetch --depth 1 https://github.com/etcd-io/raft cdfbeed3149e6dd1c7881853d8ed5993ffcd6be2
          git checkout --quiet FETCH_HEAD
          echo "RAFTGLASS_ETCD_SCRIPTS=$PWD" >> "$GITHUB_ENV"
      - name: Install etcd
        run: sudo apt-get update && sudo apt-get install --yes --no-install-recommends etcd-server etcd-client
      - name: Run the native tests
        run: cargo test --no-fail-fast --profile "$PROFILE"
      - name: Open every sample of the releases
        run: RAFTGLASS_SWEEP=100 cargo test --no-fail-fast --profile "$PROFILE" --tests released
      - name: Run the tests that need etcd, its scripts or more time
        run: cargo test --no-fail-fast --profile "$PROFILE" --tests -- --ignored

  browser:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    env:
      ALL_CHECKS: ${{ inputs.all == true }}
    steps:
      - uses: actions/checkout@8e8c483db84b4bee98b60c0593521ed34d9990e8 # v6.0.1
      - name: Install Rust
        run: rustup toolchain install 1.100.1 --profile minimal && rustup default 1.100.1
      - uses: Swatinem/rust-cache@6323deb102c322ba6fcbdcafc7e3dddab59af2b6 # v2.9.2
        with:
          cache-bin: false # a restored ~/.cargo/bin can break rustup's proxies on a newer runner image
          cache-on-failure: true
          # The cache would keep the directories of the tools in target/tmp without their files, and xtask would then
          # not install those tools again.
          save-if: ${{ env.ALL_CHECKS != 'true' }}
      - name: Check out etcd's scripts
        run: |
          git init --quiet "$RUNNER_TEMP/raft"
          cd "$RUNNER_TEMP/raft"
          git fetch --depth 1 https://github.com/etcd-io/raft cdfbeed3149e6dd1c7881853d8ed5993ffcd6be2
          git checkout --quiet FETCH_HEAD
          echo "RAFTGLASS_ETCD_SCRIPTS=$PWD" >> "$GITHUB_ENV"
      - name: Install etcd
        run: sudo apt-get update && sudo apt-get install --yes --no-install-recommends etcd-server etcd-client
      # xtask installs system packages only as root. The runner already has Firefox and geckodriver.
      - name: Install the tools for the release checks
        if: env.ALL_CHECKS == 'true'
        run: |
          sudo apt-get install --yes --no-install-recommends webkit2gtk-driver xvfb hugo jekyll pandoc
          cargo install --locked trunk@0.22.1
      - uses: actions/setup-node@48b55a011bda9f5d6aeb4c2d9c7362e8dae4041e # v6.4.0
        with:
          node-version: 26
      - name: Install the tools that read a printed lecture
        run: sudo apt-get install --yes --no-install-recommends poppler-utils fonts-noto-cjk
      - name: Run the lints and the browser tests
        run: cargo xtask test --web ${{ env.ALL_CHECKS == 'true' && '--all' || '' }}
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
      - uses: actions/checkout@8e8c483db84b4bee98b60c0593521ed34d9990e8 # v6.0.1
      - name: Install Rust
        run: rustup toolchain install 1.100.1 --profile minimal && rustup default 1.100.1
      - uses: Swatinem/rust-cache@6323deb102c322ba6fcbdcafc7e3dddab59af2b6 # v2.9.2
        with:
          cache-bin: false # a restored ~/.cargo/bin can break rustup's proxies on a newer runner image
          cache-on-failure: true
      - name: Run the native tests
        run: cargo test --no-fail-fast
