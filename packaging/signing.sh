# shellcheck shell=bash
# Signing with the OpenPGP key in a file, for packaging/release and packaging/repositories. The key is
# used in a temporary keyring in memory, so the user's own keyring is neither read nor changed.
fail() {
    echo "packaging/${0##*/}: $*" >&2
    exit 1
}
is_inside() { [[ $(realpath -m "$1")/ = "$(realpath -m "$2")"/* ]]; } # path, directory

# Programs that the caller starts do not inherit the passphrase.
export -n KEY_PASSPHRASE

run_gpg() { gpg --homedir "$keyring" "$@"; }
sign() { run_gpg --armor --output "$2" --detach-sign "$1"; } # file, signature

# Sets $keyring and $fingerprint, and fails unless the key can sign. The file is read once, so it may be a
# pipe. Call close_key on exit.
open_key() { # file
    local keys
    if [ ! -r "$1" ] || [ -d "$1" ]; then
        fail "cannot read the signing key $1. docs/releasing.md shows how to create one."
    fi
    keyring=$(mktemp -d -p /dev/shm safekit-key.XXXXXX)
    cat "$1" >"$keyring/key"
    printf '%s\n' "${KEY_PASSPHRASE:-}" >"$keyring/passphrase"
    printf '%s\n' batch yes quiet 'digest-algo SHA256' 'pinentry-mode loopback' \
        "passphrase-file $keyring/passphrase" >"$keyring/gpg.conf"

    if ! run_gpg --import "$keyring/key" || ! keys=$(run_gpg --with-colons --list-secret-keys) ||
        [ "$(grep -c ^sec: <<<"$keys")" != 1 ]; then
        fail "$1 must contain exactly one secret OpenPGP key." \
            "Export it with: gpg --armor --export-secret-keys FINGERPRINT"
    fi
    fingerprint=$(awk -F: '$1 == "fpr" { print $10; exit }' <<<"$keys")
    case $keys in
    sec:e:*)
        fail "the key in $1 has expired. Extend it, then export it again: gpg --quick-set-expire $fingerprint 5y"
        ;;
    sec:r:*) fail "the key in $1 is revoked. docs/releasing.md shows how to replace it." ;;
    esac
    [[ $(awk -F: '$1 == "sec" { print $12 }' <<<"$keys") = *S* ]] ||
        fail "the key in $1 is not a signing key, or its signing subkey has expired. See docs/releasing.md."
    sign /dev/null "$keyring/trial" ||
        fail "cannot sign with the key in $1. If its passphrase is missing or wrong, enter it with:" \
            "IFS= read -rs KEY_PASSPHRASE && export KEY_PASSPHRASE"
}
keyring=
close_key() {
    [ -n "$keyring" ] || return 0
    gpgconf --homedir "$keyring" --kill gpg-agent
    rm -rf "$keyring"
}
