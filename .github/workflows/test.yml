name: Test

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        targets: [formatted lint lint-workflows, test, test-extended, test-packages]
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # A package's version depends on the history and the tags.
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v2 # packaging/prepare takes some tools from conda-forge.
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - run: sudo make prepare-test
      - run: sudo make ${{ matrix.targets }}
