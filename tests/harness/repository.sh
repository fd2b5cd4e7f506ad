# shellcheck shell=bash disable=SC2154 # containers.sh sets the variables
# A signing key and a web server, for tests that install from a repository. Source containers.sh first.
repository_url=http://10.1.0.254:8000

# Writes a new secret key, which is valid for a year and protected by $KEY_PASSPHRASE if that is set.
make_signing_key() ( # file, further options of gpg
    umask 077
    home=$(mktemp -d)
    trap 'gpgconf --homedir "$home" --kill gpg-agent; rm -rf "$home"' EXIT
    printf '%s\n' "${KEY_PASSPHRASE:-}" >"$home/passphrase"
    options=(--homedir "$home" --batch --quiet --pinentry-mode loopback --passphrase-file "$home/passphrase" "${@:2}")
    gpg "${options[@]}" --quick-generate-key 'SafeKit test key' rsa2048 sign 1y
    gpg "${options[@]}" --armor --export-secret-keys >"$1"
)

# Serves a directory at $repository_url until the test ends. Call it once, after make_hosts.
serve_directory() { # directory
    nsenter --net="/run/netns/$net" python3 -m http.server --bind 10.1.0.254 --directory "$1" 8000 \
        >"$work/http.log" 2>&1 &
    # shellcheck disable=SC2034 # containers.sh stops it
    server=$!
    await outside curl --noproxy '*' -fsS -o /dev/null "$repository_url/"
}
