# Fails if a dependency has a known vulnerability. The lock files of the fuzzer and of the benchmark with raft-rs are
# left out, because nothing that is published contains their crates.
name: advisories

on:
  schedule:
    - cron: '43 4 * * 1'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  audit:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - name: Install Rust
        run: rustup toolchain install 1.100.1 --profile minimal && rustup default 1.100.1
      - name: Install cargo-audit
        run: cargo install --locked cargo-audit@0.23.0
      - name: Compare Cargo.lock with the RustSec database
        run: cargo audit
