#!/bin/sh
# Creates the secrets of a ring in ./secrets. Needs openssl and keytool.
#
#   create-secrets.sh NAME...
#
# Each NAME is a DNS name (wildcards are allowed) or an IP address at which hosts and clients reach a host.
# The hosts share one certificate, which is valid for all of these names and for localhost.
#
#   secrets/ca.key   the key of the certificate authority; keep it away from the hosts
#   secrets/ca.pem   its certificate, which clients and Prometheus trust
#   secrets/host/    the files that every host needs
#
# A second run only issues a new certificate. The authority, the token and the passwords stay the same.
set -eu

fail() {
    printf 'create-secrets.sh: %s\n' "$1" >&2
    exit 2
}

[ $# -gt 0 ] || fail "no name is given; list the DNS names or IP addresses of all hosts"
for tool in openssl keytool; do
    command -v $tool > /dev/null || fail "$tool was not found; install it"
done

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

[ -f host/token ] || openssl rand -hex 24 > host/token
[ -f host/users.properties ] || echo "admin=$(openssl rand -hex 16)" > host/users.properties
[ -f host/key-password.conf ] || echo "RINGSIM_KEY_PASSWORD = \"$(openssl rand -hex 16)\"" > host/key-password.conf
RINGSIM_KEY_PASSWORD=$(cut -d '"' -f 2 host/key-password.conf)
export RINGSIM_KEY_PASSWORD

request host "RingSim host"
printf '%s\n' "subjectAltName=$names" extendedKeyUsage=serverAuth,clientAuth keyUsage=critical,digitalSignature \
    subjectKeyIdentifier=hash authorityKeyIdentifier=keyid > "$work/host.ext"
quietly openssl x509 -req -sha256 -days 825 -in "$work/host.csr" -CA ca.pem -CAkey ca.key \
    -set_serial "0x$(openssl rand -hex 16)" -extfile "$work/host.ext" -out "$work/host.pem"
quietly openssl pkcs12 -export -name host -inkey "$work/host.key" -in "$work/host.pem" -certfile ca.pem \
    -passout env:RINGSIM_KEY_PASSWORD -out "$work/host.p12"
quietly keytool -importcert -noprompt -alias ca -file ca.pem -keystore "$work/trust.p12" -storetype PKCS12 \
    -storepass:env RINGSIM_KEY_PASSWORD
mv "$work/host.p12" "$work/trust.p12" host
cp ca.pem host

echo "Created secrets/host, with a certificate for $names. The password of the user admin is in secrets/host/users.properties."
