# shellcheck shell=bash disable=SC2034 # the benchmarks use the variables
# For benchmarks that make bench runs as: SCRIPT SAMPLES ROUNDS TARGET. Each line of the file SAMPLES has a figure, its
# unit and a value. DEB names the package to measure, which is built otherwise.
samples=${1:?run it with make bench} rounds=$2 target=$3
: >"$samples"
if [ -z "${DEB:-}" ]; then
    make prepare-packages target/packages/SHA256SUMS
    DEB=$(readlink -f target/packages/*.deb)
fi

record() { echo "$1.$target $2 $3" | tee -a "$samples"; } # figure, unit, value
millis() { date +%s%3N; }
timed() { # figure, command
    local start
    start=$(millis)
    "${@:2}"
    record "$1" ms $(($(millis) - start))
}
