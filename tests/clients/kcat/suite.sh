#!/bin/bash
# kcat (librdkafka) against the brokers at $1: one line a capability, as tests/clients/README.md says.
server=$1
quiet() { timeout 120 kcat -b "$server" "$@" 2>/dev/null; }
produce() { quiet -P -t "$1" -p 0 -X topic.request.required.acks=-1 "${@:2}"; }
from_start() { quiet -C -q -e -t "$1" -p 0 -o beginning "${@:2}"; }
check() { # NAME FOUND WANTED
  if [ "$2" = "$3" ]; then echo "ok $1"; else echo "FAIL $1: '${2//$'\n'/ }' instead of '${3//$'\n'/ }'"; fi
}

check metadata "$(quiet -L | grep -c '^  broker [123] at')" 3

# Through the second listener kcat gets that listener's addresses, and uses them to produce and to consume in a group.
second_listener() {
  local server=$EXTERNAL_ADDRESS
  quiet -L | grep -o '^  broker 1 at [^ ]*'
  echo outside | produce kcat-external
  quiet -G kcat-external -q -c 1 -X auto.offset.reset=earliest kcat-external
}
check "second listener" "$(second_listener)" "  broker 1 at $EXTERNAL_ADDRESS"$'\n'outside

for codec in none gzip snappy lz4 zstd; do echo "$codec" | produce kcat-codecs -z $codec; done
check codecs "$(from_start kcat-codecs | tr '\n' ' ')" "none gzip snappy lz4 zstd "

seq 200 | produce kcat-idempotent -X enable.idempotence=true
check idempotent "$(from_start kcat-idempotent)" "$(seq 200)"

printf 'a\nb\n' | produce kcat-transactional -X transactional.id=kcat-tx
check transactional "$(from_start kcat-transactional -X isolation.level=read_committed | tr '\n' ' ')" "a b "

seq 100 | produce kcat-consume
check consume "$(quiet -C -q -e -t kcat-consume -p 0 -o 60)" "$(seq 61 100)"

seq 10 | produce kcat-commit
group() { timeout 120 kcat -b "$server" -G kcat-commit -q -c "$1" -X auto.offset.reset=earliest kcat-commit 2>/dev/null; }
check commit "$(group 4; group 6)" "$(seq 10)"

for part in "1 100" "101 200" "201 300"; do
  # shellcheck disable=SC2086
  seq $part | produce kcat-dies -X enable.idempotence=true
  case $part in 1\ *) echo "@ kill 2" ;; 101*) echo "@ start 2" ;; esac
done
check "broker dies" "$(from_start kcat-dies)" "$(seq 300)"
