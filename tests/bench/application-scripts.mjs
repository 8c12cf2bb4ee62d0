// @ts-check
// What runs beside the brokers: the Schema Registry, Connect, Streams, the sample applications and Python programs.
import { COUNT, KCAT, SERVER, TOPICS, create, repeat, until } from './kafka-commands.mjs';
import { append, jsonLines } from './script.mjs';

const REGISTRY = 'http://localhost:8081';
const START_REGISTRY = `schema-registry-start -daemon config/schema-registry.properties; ${until(`curl -sf ${REGISTRY}/subjects`)}; echo`;
const ROW_SCHEMA = JSON.stringify({
  type: 'record',
  name: 'Row',
  fields: [{ name: 'id', type: 'long' }, { name: 'k', type: 'string' }, { name: 'v', type: 'int' }],
});

/**
 * @param {(input: import('./script.mjs').Input) => { producer: string[], consumer: string[] }} programs
 * @returns {import('./script.mjs').Script['steps']}
 */
const python = (programs) => (input) => [
  // In the page, source files outlive a reset of the lab.
  'rm -f producer.py consumer.py',
  `${create()} && ${append('producer.py', ...programs(input).producer)} && ${append('consumer.py', ...programs(input).consumer)}`,
  // The page downloads the interpreter on its first use.
  'python3 -c pass',
  { name: 'produce', time: 'python3 producer.py', check: COUNT },
  { name: 'consume', time: 'python3 consumer.py' },
];

/** @type {import('./script.mjs').Script[]} */
export const APPLICATION_SCRIPTS = [
  {
    name: 'registry-subjects',
    size: 50,
    steps: ({ n, word }) => [
      START_REGISTRY,
      {
        time: `${repeat(n, `curl -sf -H 'Content-Type: application/json' ${REGISTRY}/subjects/${word}$i/versions `
          + `-d '{"schema":"{\\"type\\":\\"fixed\\",\\"name\\":\\"${word}\\",\\"size\\":'$i'}"}'`)} > /dev/null`,
        check: `curl -s ${REGISTRY}/subjects | jq length`,
      },
    ],
  },
  {
    name: 'avro-clients',
    size: 4000,
    steps: (input) => [
      `${create()} && ${jsonLines(input)} > f && ${START_REGISTRY}`,
      {
        name: 'produce',
        time: `kafka-avro-console-producer ${SERVER} --topic t --reader-property schema.registry.url=${REGISTRY} `
          + `--reader-property value.schema='${ROW_SCHEMA}' < f`,
        check: COUNT,
      },
      {
        name: 'consume',
        time: `kafka-avro-console-consumer ${SERVER} --topic t --from-beginning --max-messages ${input.n} `
          + `--formatter-property schema.registry.url=${REGISTRY} | grep -c ${input.word}`,
      },
    ],
  },
  {
    name: 'connect',
    size: 4000,
    steps: (input) => [
      append('source.properties', 'name=in', 'connector.class=FileStreamSource', 'file=f', 'topic=t', 'transforms=wrap',
        'transforms.wrap.type=org.apache.kafka.connect.transforms.HoistField$Value', 'transforms.wrap.field=line'),
      append('sink.properties', 'name=out', 'connector.class=SearchIndexSink', 'topics=t', 'key.ignore=true'),
      append('config/connect-standalone.properties', 'plugin.path=/opt/kafka/libs'),
      `${create(1)} && ${jsonLines(input)} > f && { search-index & }`,
      {
        time: 'connect-standalone.sh -daemon config/connect-standalone.properties source.properties sink.properties && '
          + until(`curl -s localhost:9200/t | grep '"count":${input.n}}'`, 0.5),
        check: COUNT,
      },
    ],
  },
  {
    name: 'streams',
    size: 3000,
    steps: ({ n, word, keys }) => [
      `for topic in lines word-counts; do ${TOPICS} --create --topic $topic --partitions 1; done`,
      // Every line ends with `last`, whose count is therefore the last output record.
      `seq ${n} | awk '{ print "kafka streams counts ${word}" $1 % ${keys} " last" }' > f && ${KCAT} -P -t lines -l f`,
      {
        time: 'kafka-run-class.sh samples.WordCount &> /dev/null & '
          + until(`${KCAT} -C -t word-counts -o -1 -e -q -f '%k %s\\n' | grep -x 'last ${n}'`),
        prints: `last ${n}`,
      },
    ],
  },
  {
    name: 'sample-producer',
    size: 5000,
    steps: ({ n, keys }) => [create(), { time: `order-producer --topic t --count ${n} --rate 0 --keys random:${keys} --quiet`, check: COUNT }],
  },
  {
    name: 'python-confluent',
    size: 1000,
    needsPython: true,
    steps: python(({ n, word, keys }) => ({
      producer: [
        'from confluent_kafka import Producer',
        'producer = Producer({"bootstrap.servers": "localhost:9092"})',
        `for i in range(${n}):`,
        `    producer.produce("t", key=f"${word}{i % ${keys}}", value=str(i))`,
        'producer.flush()',
      ],
      consumer: [
        'from confluent_kafka import Consumer',
        'consumer = Consumer({"bootstrap.servers": "localhost:9092", "group.id": "g", "auto.offset.reset": "earliest"})',
        'consumer.subscribe(["t"])',
        `print(len({consumer.poll(30).value() for _ in range(${n})}))`,
      ],
    })),
  },
  {
    name: 'python-kafka',
    size: 1000,
    needsPython: true,
    steps: python(({ n, word, keys }) => ({
      producer: [
        'from kafka import KafkaProducer',
        'producer = KafkaProducer(bootstrap_servers="localhost:9092")',
        `for i in range(${n}):`,
        `    producer.send("t", key=f"${word}{i % ${keys}}".encode(), value=str(i).encode())`,
        'producer.flush()',
      ],
      consumer: [
        'from kafka import KafkaConsumer',
        'consumer = KafkaConsumer("t", bootstrap_servers="localhost:9092", auto_offset_reset="earliest", consumer_timeout_ms=5000)',
        'values = set()',
        'for record in consumer:',
        '    values.add(record.value)',
        'print(len(values))',
      ],
    })),
  },
];
