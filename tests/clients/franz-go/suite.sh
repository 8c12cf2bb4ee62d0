#!/bin/bash
# franz-go's own tests: `suite.sh ADDRESS`, a cluster of three brokers. TESTS runs those whose names match it. They are part of the module
# that its makers publish, in the version that `../go` pins.
set -euo pipefail

here=$(dirname "$(realpath "$0")")
clients=$here/../../../target/clients
home=$clients/franz-go
go=$([ -x "$clients/go/bin/go" ] && echo "$clients/go/bin/go" || echo go)
package=github.com/twmb/franz-go/pkg/kgo

mkdir -p "$home"
cd "$here/../go"
"$go" test -vet=off -c -o "$home/tests" "$package" > "$home.log" 2>&1 || { echo "FAIL build: see $home.log"; exit 1; }

cd "$("$go" list -f '{{.Dir}}' "$package")"
# A tenth of its records: all logs are held in memory.
KGO_SEEDS=$1 KGO_TEST_RECORDS=50000 "$home/tests" -test.v -test.timeout 20m -test.parallel 4 -test.run "${TESTS:-.}" < /dev/null 2>&1 |
  tee "$home/run.log" | awk -f "$here/../go/verdicts.awk"
