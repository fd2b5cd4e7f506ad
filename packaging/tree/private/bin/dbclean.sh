#!/bin/sh
# dbclean.sh [AM]: deletes the expired entries of the command log, or of a module's log and resource
# history. SafeKit does the same every hour, so no cron job is needed.
SAFE=$(dirname "$(dirname "$(dirname "$(readlink -f "$0")")")")
case $#:$1 in
0:) exec "$SAFE/safekit" dbclean ;;
1:[!-]*) exec "$SAFE/safekit" dbclean -m "$1" ;;
esac
echo "usage: safekit -r dbclean.sh [AM]" >&2
exit 2
