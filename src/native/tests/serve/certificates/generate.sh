#!/usr/bin/env bash
# Writes key stores that Java accepts and rustls does not. Their keys are public and protect nothing.
set -eu
cd "$(dirname "$0")"
work=$(mktemp -d)
self_signed() { openssl req -x509 -nodes -days 36500 -subj /CN=localhost -keyout - "$@"; }
self_signed -newkey rsa:1024 >rsa-1024.pem
self_signed -newkey ec -pkeyopt ec_paramgen_curve:P-521 >p-521.pem
self_signed -newkey ec -pkeyopt ec_paramgen_curve:P-256 >client-marked-as-ca.pem
# OpenSSL 3.0 writes version 1 when there are no extensions.
openssl req -nodes -subj /CN=localhost -newkey ec -pkeyopt ec_paramgen_curve:P-256 -keyout version-1.pem -out "$work/csr"
openssl x509 -req -days 36500 -in "$work/csr" -CA client-marked-as-ca.pem -set_serial 1 >>version-1.pem
keytool -genkeypair -keyalg EC -dname CN=localhost -validity 36500 -keystore "$work/store.p12" -storepass example
openssl pkcs12 -in "$work/store.p12" -nodes -passin pass:example -out keytool-ec.pem
rm -r "$work"
