# Looks for known vulnerabilities in what main and the latest published release contain.
name: Vulnerabilities

on:
  schedule:
    - cron: '43 4 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  scan:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        # PREVIOUS is the address of the published release; see docs/releasing.md.
        subject: ${{ fromJSON(startsWith(vars.PREVIOUS, 'http') && '["main", "release"]' || '["main"]') }}
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # A package's version depends on the history and the tags.
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - name: Build the bill of materials
        if: matrix.subject == 'main'
        run: sudo make sbom && cp target/safekit.cdx.json built.cdx.json
      - name: Download the bill of materials
        if: matrix.subject == 'release'
        env:
          PREVIOUS: ${{ vars.PREVIOUS }}
        run: |
          curl -fsSL -o SHA256SUMS "${PREVIOUS%/}/SHA256SUMS"
          grep ' sbom/' SHA256SUMS | sort -V -k 2 | tail -n 1 >latest
          read -r _ file <latest || {
            echo "$PREVIOUS lists no bill of materials. Set PREVIOUS to the top of the published release." >&2
            exit 1
          }
          curl -fsSL --create-dirs -o "$file" "${PREVIOUS%/}/$file"
          sha256sum --check latest
          cp "$file" built.cdx.json
      # Grype ignores components of the type that the Java runtime has.
      - run: jq '(.components[] | select(.type == "platform")).type = "application"' built.cdx.json >bom.cdx.json
      # Grype can match the Java runtime, which has a CPE name but no package URL.
      - run: micromamba create -y -q -p "$PWD/grype" --override-channels -c conda-forge grype
      - run: grype/bin/grype --fail-on medium sbom:bom.cdx.json
