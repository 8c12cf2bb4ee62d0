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
  test:
    uses: ./.github/workflows/ci.yml

  site:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: rustup install --no-self-update
      - run: cargo xtask build
        env:
          OTTLA_DOWNLOAD_URL: ${{ github.server_url }}/${{ github.repository }}/releases/tag/${{ github.ref_name }}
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
          - { os: windows-2025 }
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
      - name: Install the packaging tools, which the other runners have
        if: matrix.container
        run: apt-get update && apt-get install -y default-jdk-headless maven python3-venv
      - run: cargo xtask package --site dist
      - run: target/release/ottla simulate --runs 3
      - uses: actions/upload-artifact@v6
        with:
          name: release-${{ matrix.os }}
          path: target/package/*

  draft:
    needs: [test, binary]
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
