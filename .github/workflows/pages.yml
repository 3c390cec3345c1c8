# Publishes the site on GitHub Pages: main at the top level, and each release v1.2.3 permanently under v/1.2.3/.
# In the repository's settings, set Pages to "Deploy from a branch": gh-pages, / (root).
name: pages

on:
  workflow_call: # by main.yml, and by release.yml after the tests have passed

permissions:
  contents: read

# One run at a time, so that a slow build cannot replace the site of a later commit. A newer run cancels a pending run
# in the same group. Each tag has its own group, so no release is skipped.
concurrency:
  group: pages-${{ github.ref }}

jobs:
  publish:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    permissions:
      contents: write # to push to gh-pages
      pages: write # to request a Pages build
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - name: Install Rust
        run: rustup toolchain install 1.100.1 --profile minimal && rustup default 1.100.1
      - uses: Swatinem/rust-cache@d1527c8f67ef9af357290475d4af4b0fab8f12e0 # v2.9.3
        if: github.ref_type != 'tag' # a release is built from its sources alone
        with:
          cache-bin: false # a restored ~/.cargo/bin can break rustup's proxies on a newer runner image
      - name: Build the site and the single-file page
        run: cargo xtask single-file
        env:
          RAFTGLASS_REPOSITORY: ${{ github.server_url }}/${{ github.repository }}
      - name: Open the site in a browser
        run: "cargo test --package e2e --features browser --test chromium smoke::"
        env:
          CHROME: /usr/bin/google-chrome # the runner's chromedriver matches this browser, not its Chromium
      - name: Publish
        run: hosting/push.sh dist "$VERSION"
        env:
          VERSION: ${{ github.ref_type == 'tag' && github.ref_name || '' }}
      # A push with GITHUB_TOKEN does not start a Pages build. Pages can only be enabled once the first run has created
      # the branch, and enabling it starts a build.
      - name: Request a Pages build
        run: |
          has_pages=$(gh api "repos/$GITHUB_REPOSITORY" --jq .has_pages)
          if [ "$has_pages" = true ]; then
            gh api --method POST "repos/$GITHUB_REPOSITORY/pages/builds"
          else
            echo "::notice::To publish the site, set Pages to deploy from the branch gh-pages."
          fi
        env:
          GH_TOKEN: ${{ github.token }}
