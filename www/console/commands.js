// The CLI command behind each view and button, for the cluster's Kafka version.
import { option, printf, quote } from './quote.js';

/** @import { Cluster, Filter } from '../types/lab.js' */
/** @import { Command, Draft, QuotaEntity } from './types.js' */

/** Characters that can separate records, or a key from its value, in the order of preference. */
const KEY_SEPARATORS = [':', '|', '\t', '\x1f'];
const RECORD_SEPARATORS = ['\n', '\x1e'];

/**
 * The address of a broker that works, if there is one.
 * @param {Cluster} cluster
 */
export function bootstrap({ brokers }) {
  const broker = brokers.find((each) => each.state === 'running' && each.is_ready) ?? brokers[0];
  return `localhost:${broker?.port ?? 9092}`;
}

/** @param {(string | false | undefined)[]} parts */
const line = (...parts) => /** @type {Command} */ (parts.filter(Boolean));

/**
 * One of Kafka's tools, such as `topics` for `kafka-topics.sh`.
 * @param {Cluster} cluster
 * @param {string} name
 * @param {...(string | false | undefined)} options
 */
export const tool = (cluster, name, ...options) => line(`kafka-${name}.sh`, `--bootstrap-server ${bootstrap(cluster)}`, ...options);

/**
 * Except with `--create`, `kafka-topics.sh` reads `--topic` as a regular expression: deleting `a.b` would also delete `a-b`.
 * @param {string} name
 */
export const topicPattern = (name) => option('topic', name.replaceAll('.', '\\.'));

/** @param {Cluster} cluster */
export function describeQuorum(cluster) {
  if (!cluster.has_zookeeper) return tool(cluster, 'metadata-quorum', 'describe', '--replication');
  const server = cluster.controllers.find((each) => each.state === 'running') ?? cluster.controllers[0];
  return ['zookeeper-shell.sh', `localhost:${server?.port ?? 2181}`, 'get /controller'];
}

/**
 * @param {Cluster} cluster
 * @param {QuotaEntity} entity Entity types such as `topics`, with their names.
 * @param {...string} options
 */
export function configs(cluster, entity, ...options) {
  const selectors = entity.flatMap(([type, name]) => [`--entity-type ${type}`, name === null ? '--entity-default' : option('entity-name', name)]);
  return tool(cluster, 'configs', ...selectors, ...options);
}

/**
 * The options that set a property. A list needs brackets, because commas separate properties.
 * @param {string} name
 * @param {string} value
 */
export const setConfig = (name, value) => ['--alter', option('add-config', `${name}=${/[,=]/.test(value) ? `[${value}]` : value}`)];

/** @param {string} name */
export const deleteConfig = (name) => ['--alter', option('delete-config', name)];

/**
 * @param {Cluster} cluster
 * @param {{ id: string, kind: string }} group
 * @param {...(string | false)} options
 */
export const groupTool = (cluster, { id, kind }, ...options) =>
  tool(cluster, kind === 'share' ? 'share-groups' : 'consumer-groups', option('group', id), ...options);

/**
 * The jq conditions on the output of `kcat -J` that equal a filter.
 * @param {Filter} filter
 */
function conditions({ key, value, header, jq }) {
  const headers = '(.headers // []) as $h | any(range(0; $h | length; 2); $h[.] + "=" + $h[. + 1]';
  return line(
    key && `.key == ${JSON.stringify(key)}`,
    value && `(.payload // "" | contains(${JSON.stringify(value)}))`,
    header && `(${headers} | contains(${JSON.stringify(header)})))`,
    jq.trim() && `(try (.payload | fromjson | ${jq.trim()}) catch false)`,
  );
}

/**
 * Reads messages. Kafka's console consumer can neither start at a timestamp nor filter, so this uses kcat and jq.
 * @param {Cluster} cluster
 * @param {string} topic
 * @param {{ start: string, partition: string, filter: Filter, hasUncommitted: boolean }} selection `start` is a value of kcat's `-o`.
 */
export function consume(cluster, topic, { start, partition, filter, hasUncommitted }) {
  const select = conditions(filter).join(' and ');
  const isLive = start === 'end';
  return line(
    'kcat -C', `-b ${bootstrap(cluster)}`, `-t ${quote(topic)}`, partition && `-p ${partition}`, `-o ${start}`,
    hasUncommitted && '-X isolation.level=read_uncommitted', isLive ? '-u' : '-e', '-q -J',
    select && '| jq -c', select && quote(`select(${select})`),
  );
}

/**
 * @param {Cluster} cluster
 * @param {string} topic
 * @param {{ partition: number, offset: number, transaction: string | null }} record
 */
export const consumeOne = (cluster, topic, { partition, offset, transaction }) => line(
  'kcat -C', `-b ${bootstrap(cluster)}`, `-t ${quote(topic)}`, `-p ${partition}`, `-o ${offset}`,
  transaction !== null && '-X isolation.level=read_uncommitted', '-c 1', '-e', '-q -J',
);

/**
 * A separator that does not occur in the text.
 * @param {string[]} candidates
 * @param {string} text
 */
function separator(candidates, text) {
  let found = candidates.find((each) => !text.includes(each));
  for (let n = 0; found === undefined; n += 1) {
    const numbered = `${candidates.at(-1)}${n}~`;
    if (!text.includes(numbered)) found = numbered;
  }
  return found;
}

/**
 * Produces a message `count` times. Kafka's console producer takes one line per record, and has no option for the partition.
 * For everything else this uses kcat, with the Java producer's partitioner.
 * @param {Cluster} cluster
 * @param {string} topic
 * @param {Draft & { partition: string, count: number }} message
 */
export function produce(cluster, topic, { key, value, headers, partition, count }) {
  const text = key + (value ?? '');
  /** @param {string} record */
  const input = (record) => (count > 1 ? [`for n in $(seq ${count}); do`, ...printf(record, true), '; done'] : printf(record, false));
  const keySeparator = separator(KEY_SEPARATORS, key);
  if (partition === '' && headers.length === 0 && value !== null && !/\p{Cc}/u.test(text + keySeparator)) {
    const property = Number.parseFloat(cluster.version) >= 4.2 ? 'reader-property' : 'property';
    const parsing = key ? [option(property, 'parse.key=true'), option(property, `key.separator=${keySeparator}`)] : [];
    const [name, ...options] = tool(cluster, 'console-producer', option('topic', topic), ...parsing);
    return [...input(`${key && key + keySeparator}${value}\n`), `| ${name}`, ...options];
  }
  const end = separator(RECORD_SEPARATORS, text + keySeparator);
  const hasKey = key !== '' || value === null;
  return line(
    ...input(`${hasKey ? key + keySeparator : ''}${value ?? ''}${end}`),
    '| kcat -P', `-b ${bootstrap(cluster)}`, `-t ${quote(topic)}`,
    partition === '' ? key && '-X partitioner=murmur2_random' : `-p ${partition}`,
    hasKey && `-K ${quote(keySeparator)}`, end !== '\n' && `-D ${quote(end)}`, value === null && '-Z',
    text.length > 900_000 && '-X message.max.bytes=10000000',
    ...headers.map(([name, content]) => `-H ${quote(`${name}=${content}`)}`),
  );
}
