#!/bin/bash
# librdkafka's own tests: `suite.sh ADDRESS`, where topics have four partitions and three replicas unless told otherwise. TESTS runs those
# whose names contain it. They are built below `target/clients/librdkafka` from the source that its makers publish with their Node.js client.
set -euo pipefail

here=$(dirname "$(realpath "$0")")
clients=$here/../../../target/clients
home=$clients/librdkafka
source=$home/package/deps/librdkafka
version=$(cat "$here/version.txt")

if [ "$(cat "$home/built" 2> /dev/null)" != "$version" ]; then
  rm -rf "$home"
  mkdir -p "$home"
  (
    cd "$home"
    npm pack --silent "@confluentinc/kafka-javascript@$version"
    tar -xzf ./*.tgz
    # No authorizer, no passwords: what one test does with them is taken out of it, and it changes another setting than Kerberos'.
    sed -i -E 's/^ +do_test_(Create|Describe|Delete)Acls\(rk.*;$//; s/^ +do_test_UserScramCredentials\(".*;$//
      s/sasl\.kerberos\.min\.time\.before\.relogin/log.index.interval.bytes/' "$source/tests/0081-admin.c"
    cd "$source"
    ./configure --disable-ssl --disable-gssapi --disable-curl --disable-lz4-ext
    make -j "$(nproc)" libs
    make -j "$(nproc)" -C tests test-runner
  ) > "$home.log" 2>&1 || { echo "FAIL build: see $home.log"; exit 1; }
  echo "$version" > "$home/built"
fi

# The addresses of three brokers: some tests hand them to Kafka's own tools.
export BROKERS=$1 KAFKA_PATH=$clients/java LD_LIBRARY_PATH=$source/src:$source/src-cpp RDKAFKA_TEST_CONF=$home/test.conf
printf '%s\n' "metadata.broker.list=$1" test.timeout.multiplier=2 test.topic.random=true > "$RDKAFKA_TEST_CONF"
TESTS_SKIP=$(grep -v '^#' "$here/not-run.txt" | cut -d ' ' -f 1 | paste -s -d ,)
export TESTS_SKIP
cd "$source/tests"
# The runner aborts in `free` after its last line, so that line counts and not its exit code.
{ ./test-runner -L -E -p8 -V 4.3.0 < /dev/null 2>&1 || true; } | sed -u 's/\x1b\[[0-9;]*m//g' | tee "$home/run.log" |
  sed -u -n -E 's/.*=+ Test ([0-9a-zA-Z_]+) PASSED =+$/ok \1/p; s/^### Test "([^" ]+)[^"]*" failed at (.*) at [A-Z].*$/FAIL \1: \2/p'
grep -q '= ALL TESTS PASSED =' "$home/run.log"
