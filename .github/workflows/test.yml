# Runs .ci/run for every change, and the slow tests too each night and before a release.
name: test
on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: '17 2 * * *'
  workflow_call:
    inputs:
      all: {type: boolean, default: false}
permissions:
  contents: read
jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5.0.0
        with: {persist-credentials: false}
      - uses: actions/setup-java@v5.0.0
        with: {distribution: temurin, java-version: '25', cache: maven}
      - uses: actions/setup-node@v5.0.0
        with: {node-version: '26'}
      - uses: actions/setup-python@v6.0.0
        with: {python-version: '3.15'}
      - uses: actions/cache@v4.3.0
        with:
          path: ~/.cache/qonnect/tools
          key: tools-${{ hashFiles('testbed/src/**/go.sum') }}
      - run: .ci/run
      - uses: actions/upload-artifact@v4.6.2
        if: failure()
        with: {name: reports, path: '**/target/**/*-reports'}

  parts:
    if: inputs.all || github.event_name == 'schedule'
    runs-on: ubuntu-24.04
    outputs: {names: '${{ steps.list.outputs.names }}'}
    steps:
      - uses: actions/checkout@v5.0.0
        with: {persist-credentials: false}
      - id: list
        run: echo "names=$(.ci/run --parts | jq -Rnc '[inputs]')" >>"$GITHUB_OUTPUT"

  slow:
    needs: parts
    # The parts on real nodes need Debian 12 and root. They skip their tests, and say so, unless this variable names such a runner.
    runs-on: ${{ startsWith(matrix.part, 'real-') && vars.REAL_NODES_RUNNER || 'ubuntu-24.04' }}
    timeout-minutes: 90 # with an empty cache, tools and releases are built first
    strategy:
      fail-fast: false
      matrix: {part: '${{ fromJSON(needs.parts.outputs.names) }}'}
    steps:
      - uses: actions/checkout@v5.0.0
        # the upgrade tests build released versions from the history
        with: {fetch-depth: 0, persist-credentials: false}
      - uses: actions/setup-java@v5.0.0
        with: {distribution: temurin, java-version: '25', cache: maven}
      # built tools and releases
      - uses: actions/cache@v4.3.0
        with:
          path: |
            ~/.cache/qonnect/tools
            ~/.cache/qonnect/released
            ~/.cache/qonnect/istio
          key: ${{ matrix.part }}-${{ hashFiles('testbed/src/**/go.sum', 'cli/src/test/released/**', 'testbed/src/**/IstioBinaries.java') }}
      - run: .ci/run --part ${{ matrix.part }}
      - uses: actions/upload-artifact@v4.6.2
        if: failure()
        with: {name: 'reports-${{ matrix.part }}', path: '**/target/**/*-reports'}

  # Other seeds each night. The log names their range, and the command that replays each violation.
  simulate:
    if: github.event_name == 'schedule'
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v5.0.0
        with: {persist-credentials: false}
      - uses: actions/setup-java@v5.0.0
        with: {distribution: temurin, java-version: '25', cache: maven}
      - run: ./qonnect simulate --seeds random:5000
      - run: ./qonnect simulate --scenario spread --seeds random:1000
      - run: ./qonnect simulate --scenario load --seeds random:1000
      - run: ./qonnect simulate --scenario reports --seeds random:1000
      - run: ./qonnect simulate --scenario fit --seeds random:1000
      - run: ./qonnect simulate --scenario data --seeds random:1000
