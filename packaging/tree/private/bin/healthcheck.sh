#!/bin/sh
# healthcheck.sh [-m AM]: runs safekit healthcheck, prints its report and writes it to
# SAFEVAR/healthcheck.txt.
SAFE=$(dirname "$(dirname "$(dirname "$(readlink -f "$0")")")")
eval "$("$SAFE/safekit" -p)"
report=$("$SAFE/safekit" healthcheck "$@" 2>&1)
code=$?
case $report in
"[TEST]"*) ;;
*) if [ $code != 0 ]; then report="[ERROR] $report"; fi ;;
esac
printf '%s\n' "$report" | tee "$SAFEVAR/healthcheck.txt" || exit 1
exit $code
