#!/bin/bash
# Checks with promtool that /metrics of `ottla serve` is valid. $1 is the ottla binary.
set -euo pipefail
port=24592
console_port=24580
url=http://127.0.0.1:$console_port

exec 3< <(exec "$1" serve --controllers 1 --base-port $port --console --console-port $console_port < /dev/null)
server=$!
trap 'kill $server; cat <&3 > /dev/null' EXIT
grep -q -m 1 '^ready$' <&3

seq 3 | timeout 60 kcat -b localhost:$port -P -t my.orders
metrics=$(curl --silent --show-error --fail "$url/metrics")
grep -E '^kafka_server_brokertopicmetrics_messagesin_total\{node="[123]",topic="my.orders"\} 3$' <<< "$metrics"

# Status 1 is a parse error. Status 3 is advice on naming, and the JMX exporter's label clientId gets some.
status=0
findings=$(promtool check metrics <<< "$metrics" 2>&1) || status=$?
unexpected=$(grep -v "^kafka_server_replicafetchermanager_maxlag .*camelCase" <<< "$findings" || true)
if [[ $status != [03] || -n $unexpected ]]; then
  echo "promtool exited with status $status: $findings" >&2
  exit 1
fi
