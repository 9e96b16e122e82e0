#!/bin/sh
# Creates the secrets of a ring in ./secrets. Needs openssl.
#
#   create-secrets.sh NAME...
#
# Each NAME is a DNS name (wildcards are allowed) or an IP address at which clients reach a host.
# The hosts authenticate each other with a shared secret. For clients, they have one certificate, which is valid for all
# of these names and for localhost.
#
#   secrets/ca.key   the key of the certificate authority; keep it away from the hosts
#   secrets/ca.pem   its certificate, which clients and Prometheus trust
#   secrets/host/    the files that every host needs
#
# A second run only issues a new certificate. The authority, the shared secret, the token and the passwords stay the same.
set -eu

fail() {
    printf 'create-secrets.sh: %s\n' "$1" >&2
    exit 2
}

[ $# -gt 0 ] || fail "no name is given; list the DNS names or IP addresses of all hosts"
command -v openssl > /dev/null || fail "openssl was not found; install it"

names=DNS:localhost,IP:127.0.0.1
for name in "$@"; do
    case $name in
        '' | -* | *[!A-Za-z0-9.*-]*) fail "'$name' is neither a DNS name nor an IPv4 address; give names without a port" ;;
        *[!0-9.]*) names=$names,DNS:$name ;;
        *) names=$names,IP:$name ;;
    esac
done

umask 077
mkdir -p secrets/host
cd secrets
work=$(mktemp -d ./work.XXXXXX)
trap 'rm -rf "$work"' EXIT

# Prints a tool's output only if the tool fails.
quietly() {
    "$@" > "$work/output" 2>&1 || { cat "$work/output" >&2; exit 1; }
}

# request NAME SUBJECT: creates a key and a certificate request.
request() {
    quietly openssl ecparam -genkey -name prime256v1 -noout -out "$work/$1.key"
    quietly openssl req -new -key "$work/$1.key" -subj "/CN=$2" -out "$work/$1.csr"
}

if [ ! -f ca.pem ]; then
    request ca "RingSim CA"
    printf '%s\n' basicConstraints=critical,CA:true keyUsage=critical,keyCertSign subjectKeyIdentifier=hash > "$work/ca.ext"
    quietly openssl x509 -req -sha256 -days 3650 -in "$work/ca.csr" -signkey "$work/ca.key" -extfile "$work/ca.ext" -out "$work/ca.pem"
    mv "$work/ca.key" "$work/ca.pem" .
fi
[ -f ca.key ] || fail "secrets/ca.key is missing; put it back to issue a certificate"

[ -f host/ring-secret ] || openssl rand -hex 24 > host/ring-secret
[ -f host/token ] || openssl rand -hex 24 > host/token
[ -f host/users.properties ] || echo "admin=$(openssl rand -hex 16)" > host/users.properties

request host "RingSim host"
printf '%s\n' "subjectAltName=$names" extendedKeyUsage=serverAuth keyUsage=critical,digitalSignature \
    subjectKeyIdentifier=hash authorityKeyIdentifier=keyid > "$work/host.ext"
quietly openssl x509 -req -sha256 -days 825 -in "$work/host.csr" -CA ca.pem -CAkey ca.key \
    -set_serial "0x$(openssl rand -hex 16)" -extfile "$work/host.ext" -out "$work/host.pem"
quietly openssl pkcs8 -topk8 -nocrypt -in "$work/host.key" -out "$work/host.pk8"
mv "$work/host.pk8" host/host.key
mv "$work/host.pem" host
cp ca.pem host

echo "Created secrets/host, with a certificate for $names. The password of the user admin is in secrets/host/users.properties."
