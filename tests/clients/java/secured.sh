#!/bin/bash
# Apache Kafka's tools against the SASL_SSL listener at $1, with the example certificates in $2. See tests/clients/README.md.
server=$1
certificates=$2

as() { # USER PASSWORD CA TOOL [ARGUMENT...]
  "$4" --bootstrap-server "$server" "${@:5}" --command-config <(cat <<END
security.protocol=SASL_SSL
sasl.mechanism=SCRAM-SHA-512
sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="$1" password="$2";
ssl.truststore.type=PEM
ssl.truststore.location=$certificates/$3
END
  ) 2>&1
}

expect() { # TEXT OUTPUT
  [[ $2 == *"$1"* ]] || { printf 'expected "%s" in:\n%s\n' "$1" "$2" >&2; exit 1; }
}

seq 3 | as admin admin-secret ca.crt kafka-console-producer.sh --topic java
read=(kafka-console-consumer.sh --topic java --group java --from-beginning --max-messages 3 --timeout-ms 120000)
expect "$(seq 3)" "$(as admin admin-secret ca.crt "${read[@]}")"
expect "invalid credentials with SASL mechanism SCRAM-SHA-512" "$(as admin wrong ca.crt kafka-topics.sh --list)"
expect "PKIX path building failed" "$(as admin admin-secret other-ca.crt kafka-topics.sh --list)"
expect "AuthorizationException" "$(as guest guest-secret ca.crt "${read[@]}")"
