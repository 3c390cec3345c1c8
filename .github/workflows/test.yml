# Runs `cargo xtask test` for every change, and with `--all` once a week and before a release.
name: test

on:
  pull_request:
  push:
    branches: [main]
  schedule:
    - cron: '17 3 * * 1'
  workflow_call:
    inputs:
      all:
        description: Also run the checks for a release
        type: boolean
        default: false

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@8e8c483db84b4bee98b60c0593521ed34d9990e8 # v6.0.1
        with:
          fetch-depth: 0 # `--all` compiles the sources of earlier releases
      - name: Install Rust
        run: rustup toolchain install 1.95.0 --profile minimal && rustup default 1.95.0
      - name: Test
        run: cargo xtask test ${{ (inputs.all || github.event_name == 'schedule') && '--all' || '' }}
        env:
          CARGO_INCREMENTAL: 0 # the runner keeps no cache
          CHROME: /usr/bin/google-chrome # the runner's chromedriver matches this browser, not its Chromium
