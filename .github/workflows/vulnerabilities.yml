# Looks for known vulnerabilities in what the latest published release contains.
name: Vulnerabilities

on:
  schedule:
    - cron: '43 4 * * *'
  workflow_dispatch:

permissions: {}

jobs:
  scan:
    if: startsWith(vars.PREVIOUS, 'http') # The address of the published release; see docs/releasing.md.
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - name: Download the bill of materials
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
          # Grype ignores components of the type that the Java runtime has.
          jq '(.components[] | select(.type == "platform")).type = "application"' "$file" >bom.cdx.json
      - uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      # Grype can match the Java runtime, which has a CPE name but no package URL.
      - run: micromamba create -y -q -p "$PWD/grype" --override-channels -c conda-forge grype
      - run: grype/bin/grype --fail-on medium sbom:bom.cdx.json
