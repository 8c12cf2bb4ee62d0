name: Weekly

on:
  schedule:
    - cron: '17 3 * * 1'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        # The stages of one job share a build.
        include:
          - stages: e2e-all
          - stages: lessons-all own-lessons moments-all properties causes-all verdicts
          - stages: simulation-all simulation-streams simulation-connect mutations
          - stages: export solutions examples-all streams-samples streams-oracle kills
          - stages: exercises exercises-all own-machine applications
          - stages: packages installs
          - stages: compose
          - stages: linux windows macos
    uses: ./.github/workflows/stages.yml
    with:
      stages: ${{ matrix.stages }}
