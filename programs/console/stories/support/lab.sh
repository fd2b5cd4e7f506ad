#!/bin/sh
# lab.sh START [NODES]           starts a lab in the background; START is fresh, cluster, mirror or farm
# lab.sh stop [START]            ends that lab, or all of them
# lab.sh run SOCKET START NODES  runs a lab until the end of its input, for one story file
set -eu
cd "$(dirname "$0")/../.."
root=../..
labs=target/labs

fail() {
    echo "$*" >&2
    exit 1
}

run() {
    java=$($root/packaging/jdk)/bin/java
    [ -f $root/tests/lab/target/classes/safekit/lab/console/Main.class ] ||
        fail "The lab is not compiled. Run: mvn compile -pl tests/lab"
    if [ -n "${CONSOLE_DIST:-}" ]; then
        [ -f target/dist/index.html ] || fail "The console is not built. Run: npm run build"
    elif [ ! -d $root/target/safekit/web/console ]; then
        fail "target/safekit has no console. Run make dist, or set CONSOLE_DIST=1."
    fi
    # The options for the nodes are those of the acceptance tests.
    options=$(sed -n 's|.*<lab.java.options>\(-.*\)</lab.java.options>|\1|p' $root/tests/lab/pom.xml | head -n 1)
    exec "$java" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xmx128m --enable-native-access=ALL-UNNAMED \
        -Drepository.root="$(readlink -f $root)" -Dlab.disks=memory -Dlab.java.options="$options" \
        -Dlab.patience="${LAB_PATIENCE:-4}" -Dlab.console="${CONSOLE_DIST:+target/dist}" \
        -cp $root/tests/lab/target/classes safekit.lab.console.Main "$@"
}

# Whether the process in a pid file is still that lab: process ids are reused.
runs() {
    [ -f "$1" ] && grep -qsF "${1%.pid}.sock" "/proc/$(cat "$1")/cmdline"
}

start() {
    lab=$labs/$1
    if ! runs "$lab.pid"; then
        mkdir -p $labs
        : >"$lab.log"
        CONSOLE_DIST=1 setsid stories/support/lab.sh run "$lab.sock" "$1" "$2" --stay \
            </dev/null >"$lab.log" 2>&1 &
        echo $! >"$lab.pid"
    fi
    pid=$(cat "$lab.pid")
    until grep -qx ready "$lab.log"; do
        kill -0 "$pid" 2>/dev/null || fail "$(cat "$lab.log")"
        sleep 0.5
    done
    grep -vx ready "$lab.log"
    echo "pid $pid. Use it with LAB=$1, and end it with: npm run lab -- stop $1"
}

stop() {
    for file in $labs/${1:-*}.pid; do
        if runs "$file"; then
            kill "$(cat "$file")"
            tail --pid="$(cat "$file")" -f /dev/null
        fi
        rm -f "$file"
    done
}

case ${1:-} in
run) shift && run "$@" ;;
stop) stop "${2:-}" ;;
fresh | cluster | mirror) start "$1" "${2:-2}" ;;
farm) start farm "${2:-3}" ;;
*) fail "Usage: npm run lab -- fresh|cluster|mirror|farm [NODES], or: npm run lab -- stop [NAME]" ;;
esac
