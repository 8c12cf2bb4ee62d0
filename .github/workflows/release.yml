name: Release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  site:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: rustup install --no-self-update
      - run: cargo xtask build
      - run: OTTLA_SITE=dist npm pack
      - uses: actions/upload-artifact@v6
        with:
          name: site
          path: dist
      - uses: actions/upload-artifact@v6
        with:
          name: release-npm
          path: ottla-*.tgz

  binary:
    needs: site
    strategy:
      fail-fast: false
      matrix:
        include:
          # Debian 12, so that the binary does not need Ubuntu's newer glibc.
          - { os: ubuntu-24.04, container: 'rust:1-bookworm' }
          - { os: macos-15 }
          - { os: windows-2025, suffix: .exe }
    runs-on: ${{ matrix.os }}
    container: ${{ matrix.container }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v7
        with:
          name: site
          path: dist
      - run: rustup install --no-self-update
      - run: OTTLA_SITE=dist cargo build --locked --release --package ottla-native
      - run: target/release/ottla simulate --runs 3
      - name: Archive the binary with its licence and notices
        run: |
          name="ottla-$GITHUB_REF_NAME-$(rustc --print host-tuple)"
          cargo run --locked --package ottla-pages -- --binary-notices . "$name"
          cp "target/release/ottla${{ matrix.suffix }}" README.md "$name"
          tar -czf "$name.tar.gz" "$name"
      - uses: actions/upload-artifact@v6
        with:
          name: release-${{ matrix.os }}
          path: ottla-*.tar.gz

  draft:
    needs: binary
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v7
        with:
          pattern: release-*
          merge-multiple: true
      - run: sha256sum ottla-* > SHA256SUMS
      - run: gh release create "$GITHUB_REF_NAME" --draft --verify-tag --generate-notes ottla-* SHA256SUMS
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
