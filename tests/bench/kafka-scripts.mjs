// @ts-check
// Kafka's features, through its tools.
import { CONSUMER, COUNT, KCAT, SERVER, TOPICS, create, produce, repeat, until } from './kafka-commands.mjs';
import { append, jsonLines } from './script.mjs';

const DESCRIBE = `${TOPICS} --describe --topic t`;
const GROUPS = `kafka-consumer-groups.sh ${SERVER}`;
const IN_SYNC = `${DESCRIBE} | grep -cE 'Isr: [0-9],[0-9],[0-9]'`;

/**
 * @param {import('./script.mjs').Input} input
 * @returns {ReturnType<import('./script.mjs').Script['steps']>}
 */
const failover = ({ n, bytes }) => [
  `${create(n)} && ${produce(n, bytes)}`,
  { name: 'controller', time: 'fault kill controller && sleep 25 && fault heal && sleep 15', check: IN_SYNC },
  { name: 'broker', time: 'fault kill leader t 0 && sleep 25 && fault heal && sleep 15', check: IN_SYNC },
];

/**
 * @param {string} protocol
 * @returns {import('./script.mjs').Script['steps']}
 */
const members = (protocol) => ({ n, word }) => [
  create(n),
  {
    time: `${repeat(n, `{ ${CONSUMER} --group ${word} --command-property group.protocol=${protocol} > /dev/null & }`)}; sleep 20`,
    check: `${GROUPS} --describe --group ${word} --members | awk '$1 == "${word}" && $NF == 1' | wc -l`,
  },
];

/** @type {import('./script.mjs').Script[]} */
export const KAFKA_SCRIPTS = [
  {
    name: 'console-clients',
    size: 30_000,
    steps: ({ n, seed }) => [
      create(),
      { name: 'produce', time: `seq ${seed} ${seed + n - 1} | kafka-console-producer.sh ${SERVER} --topic t`, check: COUNT },
      { name: 'consume', time: `${CONSUMER} --max-messages ${n} | wc -l` },
    ],
  },
  {
    name: 'kcat',
    size: 20_000,
    steps: ({ n, word }) => [
      create(),
      { name: 'produce', time: `seq -f '${word}%.0f:value' ${n} | ${KCAT} -P -t t -K: -z zstd`, check: COUNT },
      { name: 'consume', time: `${KCAT} -C -t t -e -q -f '%k %o\\n' | wc -l` },
    ],
  },
  {
    name: 'perf-tests',
    size: 20_000,
    steps: ({ n, bytes }) => [
      create(),
      { name: 'produce', time: produce(n, bytes), check: COUNT },
      { name: 'consume', time: `kafka-consumer-perf-test.sh ${SERVER} --topic t --num-records ${n} | awk -F', ' 'END { print $5 }'` },
      { name: 'dump-log', time: "for f in /node-1/t-*/*.log; do kafka-dump-log.sh --deep-iteration --files $f; done | grep -c '^| offset'" },
      { name: 'recover', time: 'fault kill 2 && sleep 12 && fault start 2 && sleep 5', check: IN_SYNC, prints: 3 },
    ],
  },
  {
    name: 'verifiable-clients',
    size: 4000,
    steps: ({ n, word }) => [
      create(),
      { name: 'produce', time: `kafka-verifiable-producer.sh ${SERVER} --topic t --max-messages ${n} | grep -c send_success` },
      {
        name: 'consume',
        time: `kafka-verifiable-consumer.sh ${SERVER} --topic t --group-id ${word} --max-messages ${n} --verbose | grep -c record_data`,
      },
    ],
  },
  {
    name: 'record-size',
    size: 10_000,
    steps: ({ n }) => [create(), { time: `${produce(200, n)} && ${CONSUMER} --max-messages 200 | wc -c`, prints: 200 * (n + 1) }],
  },
  {
    name: 'partitions',
    size: 100,
    steps: ({ n, word }) => [
      { name: 'create', time: `${create(n)} && sleep 1 && ${IN_SYNC}` },
      {
        name: 'use',
        time: `seq -f '${word}%.0f:value' ${5 * n} | ${KCAT} -P -t t -K: && ${CONSUMER} --group g --max-messages ${5 * n} | wc -l`,
        prints: 5 * n,
      },
      {
        name: 'metrics',
        time: "kafka-jmx.sh --object-name 'kafka.log:name=LogEndOffset,topic=t,*' --report-format properties --one-time | grep -c topic=t",
      },
      { name: 'delete', time: `${TOPICS} --delete --topic t && sleep 1`, check: `${TOPICS} --list --exclude-internal | wc -w`, prints: 0 },
    ],
  },
  {
    name: 'topics',
    size: 40,
    steps: ({ n, word }) => [
      { time: repeat(n, `${TOPICS} --create --topic ${word}$i --partitions 3 --replication-factor 3`), check: `${TOPICS} --list | wc -w` },
    ],
  },
  {
    name: 'groups',
    size: 25,
    steps: ({ n, word, bytes }) => [
      `${create(1)} && ${produce(1, bytes)} && ${CONSUMER} --max-messages 1`,
      {
        name: 'commit',
        time: `${repeat(n, `${CONSUMER} --group ${word}$i --command-property group.protocol=consumer --max-messages 1 2> /dev/null`)} | wc -l`,
      },
      { name: 'describe', time: `${GROUPS} --describe --all-groups 2> /dev/null | grep -c '^${word}[0-9]* *t '` },
    ],
  },
  { name: 'members-classic', size: 8, steps: members('classic') },
  { name: 'members-consumer', size: 8, steps: members('consumer') },
  {
    name: 'transactions',
    size: 100,
    steps: ({ n, word, bytes }) => [
      `${create()} && kafka-transactions.sh ${SERVER} list`,
      {
        name: 'commit',
        // The tool catches up on its start in one transaction, which at a higher rate would hold most records.
        time: `${produce(n, bytes, 20)} --transactional-id ${word} --transaction-duration-ms 1`,
        check: `${KCAT} -C -t t -e -q | wc -l`,
      },
      { name: 'read', time: `${CONSUMER} --isolation-level read_committed --max-messages ${n} | wc -l` },
    ],
  },
  {
    name: 'share-groups',
    size: 10_000,
    steps: ({ n, word, bytes }) => [
      `${create()} && ${produce(n, bytes)}`,
      `kafka-configs.sh ${SERVER} --alter --entity-type groups --entity-name ${word} --add-config share.auto.offset.reset=earliest`,
      { time: `kafka-console-share-consumer.sh ${SERVER} --topic t --group ${word} --max-messages ${n} | wc -l` },
    ],
  },
  {
    name: 'compaction',
    size: 10_000,
    steps: (input) => [
      create(1, '--replication-factor 3 --config segment.ms=1000 --config min.cleanable.dirty.ratio=0'),
      `${jsonLines(input)} | cut -d, -f2- > f && ${KCAT} -P -t t -K, -l f && sleep 2 && echo last,1 | ${KCAT} -P -t t -K,`,
      {
        time: `kafka-configs.sh ${SERVER} --alter --topic t --add-config cleanup.policy=compact && sleep 40`,
        check: `echo $(($(${KCAT} -C -t t -e -q | wc -l) - $(cut -d, -f1 f | sort -u | wc -l)))`,
        prints: 1,
      },
    ],
  },
  {
    name: 'segments',
    size: 100,
    steps: ({ n, bytes }) => [
      create(1, '--replication-factor 3 --config segment.ms=1'),
      { name: 'roll', time: produce(n, bytes, 10), check: `[ $(ls /node-1/t-0/*.log | wc -l) -ge ${Math.floor(n / 2)} ] && ${COUNT}` },
      append('offsets.json', `{"partitions":[{"topic":"t","partition":0,"offset":${n}}],"version":1}`),
      {
        name: 'delete',
        time: `kafka-delete-records.sh ${SERVER} --offset-json-file offsets.json && sleep 1`,
        check: `kafka-get-offsets.sh ${SERVER} --topic t --time earliest | cut -d: -f3`,
      },
    ],
  },
  { name: 'failover-kraft', size: 80, steps: failover },
  { name: 'failover-zookeeper', size: 80, version: '3.9', steps: failover },
  {
    name: 'reassignment',
    size: 60,
    steps: ({ n, bytes }) => [
      `${create(n, '--replication-factor 1')} && ${produce(20 * n, bytes)}`,
      `jq -n '{version: 1, partitions: [range(${n}) | {topic: "t", partition: ., replicas: [1, 2, 3]}]}' > plan.json`,
      {
        time: `kafka-reassign-partitions.sh ${SERVER} --execute --reassignment-json-file plan.json > /dev/null && `
          + until(`kafka-reassign-partitions.sh ${SERVER} --list | grep 'No partition'`),
        check: IN_SYNC,
      },
    ],
  },
  {
    name: 'acls',
    size: 100,
    steps: ({ n, word }) => [
      `for f in config/server.properties config/server-?.properties config/controller-*.properties; do ${append('$f',
        'authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer', 'super.users=User:ANONYMOUS')}; done`,
      'for node in 1 2 3 11 12 13; do fault kill $node; done; fault heal; sleep 20',
      {
        time: `${repeat(n, `kafka-acls.sh ${SERVER} --add --allow-principal User:${word}$i --operation Read --topic ${word}$i`)} > /dev/null`,
        check: `kafka-acls.sh ${SERVER} --list | grep -c principal=`,
      },
    ],
  },
];
