# docs/releasing.md lists the settings that this workflow needs.
name: Release

on:
  push:
    tags: ['v[0-9]*']
  workflow_dispatch: # On the latest tag, to publish a renewed key.

permissions: {}

# Each release carries over the packages of the one before.
concurrency: release

jobs:
  build:
    if: github.ref_type == 'tag'
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    environment: release
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v3 # packaging/prepare takes MkDocs from conda-forge.
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - run: sudo --preserve-env=KEY_PASSPHRASE,MAINTAINER,PREVIOUS make release KEY=/dev/stdin <<<"$SIGNING_KEY"
        env:
          SIGNING_KEY: ${{ secrets.SIGNING_KEY }}
          KEY_PASSPHRASE: ${{ secrets.KEY_PASSPHRASE }}
          MAINTAINER: ${{ vars.MAINTAINER }}
          PREVIOUS: ${{ vars.PREVIOUS }}
      - uses: actions/upload-pages-artifact@v5
        with:
          path: target/release

  publish:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    environment: github-pages
    permissions:
      pages: write
      id-token: write
    steps:
      - uses: actions/deploy-pages@v5
