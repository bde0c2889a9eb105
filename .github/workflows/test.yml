name: test

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  both-tiers:
    strategy:
      fail-fast: false
      matrix:
        part: [quick, 1/6, 2/6, 3/6, 4/6, 5/6, 6/6]
    runs-on: ubuntu-latest
    timeout-minutes: 40
    # .ci/run installs Debian's packages.
    container:
      image: node:26-bookworm
      options: --init
    steps:
      - uses: actions/checkout@v7
      # Tests call git, and the checkout belongs to another user than the container's.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: .ci/run ${{ matrix.part }}

  quick-tier:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    # The tests are only known to pass on Linux.
    continue-on-error: ${{ matrix.os != 'ubuntu-latest' }}
    steps:
      - uses: actions/checkout@v7
        with:
          path: my work ü
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm cit
        working-directory: my work ü
