name: CI

on:
  pull_request:
  # For a push to main or a tag, `pages.yml` and `release.yml` run these jobs before they publish.
  workflow_call:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        # The stages of one job share a build.
        include:
          - stages: fmt tidy clippy javascript scripts
          - stages: rust lessons simulation clients examples applications-python
          - stages: e2e
          - stages: e2e-release
          - stages: wasm
    uses: ./.github/workflows/stages.yml
    with:
      stages: ${{ matrix.stages }}
