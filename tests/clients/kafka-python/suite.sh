#!/bin/bash
# kafka-python's own tests: `suite.sh ADDRESS`, a cluster of one broker. TESTS runs those whose names contain it. They stand in the source
# that its makers publish, without the module that starts brokers: `service.py` has what is left of it where one runs already.
set -euo pipefail

here=$(dirname "$(realpath "$0")")
home=$here/../../../target/clients/kafka-python
version=$(cat "$here/version.txt")

if ! cat "$here/version.txt" "$here/requirements.txt" | cmp -s - "$home/built"; then
  rm -rf "$home"
  mkdir -p "$home"
  {
    python3 -m venv "$home/python"
    "$home/python/bin/pip" install --requirement "$here/requirements.txt"
    "$home/python/bin/pip" download --no-deps --no-binary kafka-python --dest "$home" "kafka-python==$version"
    tar -xzf "$home"/kafka*python-*.tar.gz -C "$home" --one-top-level=source --strip-components=1
  } > "$home.log" 2>&1 || { echo "FAIL build: see $home.log"; exit 1; }
  cat "$here/version.txt" "$here/requirements.txt" > "$home/built"
fi
touch "$home/source/test/__init__.py"
cp "$here/service.py" "$home/source/test/service.py"

# KAFKA_ROOT would have brokers to start.
export COLUMNS=300 KAFKA_URI=kafka://$1 KAFKA_VERSION=4.3.0 KAFKA_ROOT=$home
mapfile -t left_out < <(sed -n -E 's/^([^# ]+) .*/--deselect=test\/integration\/\1/p' "$here/not-run.txt")
cd "$home/source"
"$home/python/bin/python" -m pytest -v -rfE --tb=short -p no:cacheprovider -o log_level=ERROR -o addopts= --timeout=120 \
  -k "${TESTS:-test}" "${left_out[@]}" test/integration < /dev/null 2>&1 | tee "$home/run.log" |
  sed -u -n -E 's/^test\/.*::([^ ]+) PASSED.*/ok \1/p; s/^(FAILED|ERROR) test\/[^:]*::([^ ]+)( - )?(.*)$/FAIL \2: \4/p'
