#!/bin/bash
# Generates the lab's ready-made certificates with OpenSSL 3. The CAs' keys are discarded, so a new certificate needs a new set.
# Recordings and stored runs depend on the committed files.
set -euo pipefail
out=$(cd "$(dirname "$0")" && pwd)
work=$(mktemp -d)
trap 'rm -r "$work"' EXIT
cd "$work"

# Only `openssl ca` can set both dates before OpenSSL 3.4.
cat > openssl.cnf <<'END'
[ca]
default_ca = lab
[lab]
database = index
serial = serial
new_certs_dir = .
default_md = sha256
policy = any
unique_subject = no
[any]
organizationName = optional
commonName = supplied
END
touch index
echo 01 > serial

# Usage: issue NAME KEY ISSUER SUBJECT LAST_YEAR EXTENSION...
issue() {
    local name=$1 key=$2 issuer=$3 subject=$4 year=$5 signer=(-cert "$3.crt")
    shift 5
    [ "$name" != "$issuer" ] || signer=(-selfsign)
    [ -e "$key.key" ] || openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out "$key.key"
    printf '%s\n' "$@" > extensions
    openssl req -new -key "$key.key" -subj "$subject" -out request
    openssl ca -batch -notext -config openssl.cnf "${signer[@]}" -keyfile "$issuer.key" -in request -extfile extensions \
        -startdate 20000101000000Z -enddate "${year}1231235959Z" -out "$name.crt" 2> /dev/null
}

ca=('basicConstraints=critical,CA:TRUE' 'keyUsage=critical,keyCertSign')
leaf=basicConstraints=CA:FALSE
hosts=DNS:localhost,IP:127.0.0.1,IP:::1,DNS:kafka$(printf ',DNS:kafka-%s' {1..9})
issue ca ca ca '/CN=Ottla Lab CA' 2999 "${ca[@]}"
issue other-ca other-ca other-ca '/CN=Other CA' 2999 "${ca[@]}"
issue broker broker ca /CN=broker 2999 $leaf "subjectAltName=$hosts"
issue expired broker ca /CN=broker 2019 $leaf "subjectAltName=$hosts"
issue misnamed broker ca /CN=localhost 2999 $leaf subjectAltName=DNS:kafka.example
issue mara mara ca /O=Harbour/CN=mara 2999 $leaf
issue stranger stranger other-ca /CN=stranger 2999 $leaf
cp ./*.crt {broker,mara,stranger}.key "$out"
chmod 644 "$out"/*.key
