// The CLI command behind each view and button, for the cluster's Kafka version.
import { RAW_BYTE, option, printf, quote } from '../shared/quote.js';
import { bootstrapBroker, javaLogin, kcatLogin } from './login.js';

/** @import { Acl, Cluster, Filter } from '../types/lab.js' */
/** @import { Command, Draft, QuotaEntity } from './types.js' */

/** Characters that can separate records, or a key from its value, in the order of preference. */
const KEY_SEPARATORS = [':', '|', '\t', '\x1f'];
const RECORD_SEPARATORS = ['\n', '\x1e'];
/** How long the Avro console consumer waits for a further record. */
const AVRO_TIMEOUT_MS = 5000;
/** @type {Record<string, string>} What some tools called `--command-config` before Kafka 4.2. */
const OLD_CONFIG_OPTIONS = { 'console-producer': 'producer.config', 'leader-election': 'admin.config' };
/** @type {Record<string, string>} */
const ACL_RESOURCE_OPTIONS = { Topic: 'topic', Group: 'group', TransactionalId: 'transactional-id', DelegationToken: 'delegation-token', User: 'user-principal' };

/**
 * The address of a broker that works, if there is one.
 * @param {Cluster} cluster
 */
export const bootstrap = (cluster) => `localhost:${bootstrapBroker(cluster)?.port ?? 9092}`;

/** @param {(string | false | undefined)[]} parts */
const line = (...parts) => /** @type {Command} */ (parts.filter(Boolean));

/**
 * One of Kafka's tools, such as `topics` for `kafka-topics.sh`.
 * @param {Cluster} cluster
 * @param {string} name
 * @param {...(string | false | undefined)} options
 */
export const tool = (cluster, name, ...options) =>
  line(`kafka-${name}.sh`, `--bootstrap-server ${bootstrap(cluster)}`, javaLogin(cluster, OLD_CONFIG_OPTIONS[name]), ...options);

/**
 * @param {Cluster} cluster
 * @param {string} mode `-C` or `-P`.
 * @param {string} topic
 */
const kcat = (cluster, mode, topic) => [`kcat ${mode}`, kcatLogin(cluster), `-b ${bootstrap(cluster)}`, `-t ${quote(topic)}`];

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
  tool(cluster, kind === 'share' || kind === 'streams' ? `${kind}-groups` : 'consumer-groups', option('group', id), ...options);

/**
 * The option of `kafka-acls.sh` that names a resource.
 * @param {string} type
 * @param {string} name
 */
export const aclResource = (type, name) => (type === 'Cluster' ? '--cluster' : option(ACL_RESOURCE_OPTIONS[type], name));

/**
 * Adds or removes an ACL.
 * @param {Cluster} cluster
 * @param {string} action
 * @param {Acl} acl Its operation is empty if `options` has `--producer` or `--consumer`.
 * @param {...(string | false)} options
 */
export function acls(cluster, action, { principal, is_allow: isAllow, operation, host, resource_type: type, name, is_prefixed: isPrefixed }, ...options) {
  const side = isAllow ? 'allow' : 'deny';
  return tool(cluster, 'acls', action, option(`${side}-principal`, principal), host !== '*' && option(`${side}-host`, host),
    operation && `--operation ${operation}`, aclResource(type, name), ...options, isPrefixed && '--resource-pattern-type prefixed');
}

/**
 * A request to the REST API of Connect or the Schema Registry. Without a `method`, it prints the response with jq.
 * @param {string} address
 * @param {string[]} path
 * @param {{ method?: string, query?: string }} [request]
 */
export function curl(address, path, { method, query } = {}) {
  // curl would resolve the segments `.` and `..`.
  const segments = path.map((segment) => encodeURIComponent(segment).replace(/^\.\.?$/, (dots) => '%2E'.repeat(dots.length)));
  const url = quote(`${address}/${segments.join('/')}${query ? `?${query}` : ''}`);
  return method ? ['curl -sS --fail-with-body', `-X ${method}`, url] : ['curl -sS', url, '| jq .'];
}

/**
 * @param {Cluster} cluster
 * @param {string} topic
 * @param {...(string | false)} options
 */
const avroConsumer = (cluster, topic, ...options) => line(
  'kafka-avro-console-consumer', `--bootstrap-server ${bootstrap(cluster)}`, javaLogin(cluster, 'consumer.config'), option('topic', topic),
  option(Number.parseFloat(cluster.version) >= 4.2 ? 'formatter-property' : 'property', `schema.registry.url=http://localhost:${cluster.registry_port ?? 8081}`),
  ...options,
);

/**
 * Reads Avro messages, which kcat cannot decode.
 * @param {Cluster} cluster
 * @param {string} topic
 * @param {import('./scan.js').Selection} selection
 * @returns {Command | undefined} `undefined` if the console consumer has no options for the selection.
 */
export function consumeAvro(cluster, topic, { from, position, partition, filter: { key, value, header, jq } }) {
  if (key || header || from === 'timestamp' || (from === 'offset' && !partition)) return undefined;
  return avroConsumer(cluster, topic,
    partition && `--partition ${partition}`, from === 'offset' && `--offset ${position}`, from === 'newest' && '--from-beginning',
    from !== 'live' && `--timeout-ms ${AVRO_TIMEOUT_MS}`, '--skip-message-on-error',
    value && `| grep -F -e ${quote(value)}`, jq.trim() && `| jq -c ${quote(`select(try (${jq.trim()}) catch false)`)}`);
}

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
    ...kcat(cluster, '-C', topic), partition && `-p ${partition}`, `-o ${start}`,
    hasUncommitted && '-X isolation.level=read_uncommitted', isLive ? '-u' : '-e', '-q -J',
    select && '| jq -c', select && quote(`select(${select})`),
  );
}

/**
 * @param {Cluster} cluster
 * @param {string} topic
 * @param {{ partition: number, offset: number, transaction: string | null, is_avro: boolean }} record
 */
export function consumeOne(cluster, topic, { partition, offset, transaction, is_avro: isAvro }) {
  if (isAvro) return avroConsumer(cluster, topic, `--partition ${partition}`, `--offset ${offset}`, '--max-messages 1');
  return line(
    ...kcat(cluster, '-C', topic), `-p ${partition}`, `-o ${offset}`,
    transaction !== null && '-X isolation.level=read_uncommitted', '-c 1', '-e', '-q -J',
  );
}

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
 * The input and the command with which Kafka's console producer sends a message. It takes one line of text per record, has no
 * option for the partition, and reads headers and nulls only from Kafka 3.2 on.
 * @param {Cluster} cluster
 * @param {string} topic
 * @param {Draft} message
 */
function withConsoleProducer(cluster, topic, { key, value, headers, partition }) {
  const version = Number.parseFloat(cluster.version);
  const text = [key, value, ...headers.flat()].join('');
  const hasNull = value === null || headers.some(([, content]) => content === null);
  if (partition !== '' && cluster.topics.find(({ name }) => name === topic)?.partitions !== 1) return undefined;
  if (/[\r\n]/.test(text) || RAW_BYTE.test(text) || (version < 3.2 && (hasNull || headers.length > 0))) return undefined;
  const [end, next, is, nothing] = ['<end>', '<next>', '<is>', '<null>'].map((marker) => separator([marker], text));
  const keySeparator = separator([':', '|', '<key>'], key ?? '');
  const properties = [
    ...(key === null ? [] : ['parse.key=true', `key.separator=${keySeparator}`]),
    ...(headers.length > 0 ? ['parse.headers=true', `headers.delimiter=${end}`, `headers.separator=${next}`, `headers.key.separator=${is}`] : []),
    ...(hasNull ? [`null.marker=${nothing}`] : []),
  ].map((property) => option(version >= 4.2 ? 'reader-property' : 'property', property));
  const pairs = headers.map(([name, content]) => name + is + (content ?? nothing)).join(next);
  return {
    prefix: pairs && pairs + end, record: `${key === null ? '' : key + keySeparator}${value ?? nothing}\n`,
    command: tool(cluster, 'console-producer', option('topic', topic), ...properties),
  };
}

/**
 * Whether kcat's `-H` can express a header.
 * @param {Draft['headers'][number]} header
 */
export const isKcatHeader = ([name, content]) => /^[^=]+$/.test(name) && !/[\0\udc80-\udcff]/u.test(name + (content ?? ''));

/**
 * The input and the command with which kcat sends a message, with the Java producer's partitioner. kcat skips empty input.
 * @param {Cluster} cluster
 * @param {string} topic
 * @param {Draft} message
 */
function withKcat(cluster, topic, { key, value, headers, partition }) {
  if ((key === null && value === '') || !headers.every(isKcatHeader)) return undefined;
  const keySeparator = separator(KEY_SEPARATORS, key ?? '');
  const isSplit = key !== null || value === null;
  const text = `${key ?? ''}${isSplit ? keySeparator : ''}${value ?? ''}`;
  const end = separator(RECORD_SEPARATORS, text);
  const command = line(
    ...kcat(cluster, '-P', topic),
    partition === '' ? key !== null && '-X partitioner=murmur2_random' : `-p ${partition}`,
    isSplit && `-K ${quote(keySeparator)}`, end !== '\n' && `-D ${quote(end)}`, value === null && '-Z',
    // `-Z` also turns an empty key into null, which `-k` then replaces.
    value === null && key === '' && "-k ''",
    new TextEncoder().encode(text).length > 900_000 && '-X message.max.bytes=10000000',
    ...headers.map(([name, content]) => `-H ${quote(content === null ? name : `${name}=${content}`)}`),
  );
  return { prefix: '', record: text + end, command };
}

/**
 * Produces a message `count` times: a plain line with Kafka's console producer, and anything else with kcat if possible.
 * @param {Cluster} cluster
 * @param {string} topic
 * @param {Draft & { count: number }} message
 * @returns {Command} Empty if neither tool can send exactly this message.
 */
export function produce(cluster, topic, message) {
  const { key, value, headers, partition, count } = message;
  const isPlain = partition === '' && headers.length === 0 && value !== null && !/\p{Cc}/u.test((key ?? '') + value);
  const [preferred, other] = isPlain ? [withConsoleProducer, withKcat] : [withKcat, withConsoleProducer];
  const found = preferred(cluster, topic, message) ?? other(cluster, topic, message);
  if (!found) return [];
  const { prefix, record, command: [name, ...options] } = found;
  if (count === 1) return [...printf(prefix + record, false), `| ${name}`, ...options];
  // `{n}` is not a counter in headers.
  const printHeaders = prefix ? [...printf(prefix, false), ';'] : [];
  return [`for n in $(seq ${count}); do`, ...printHeaders, ...printf(record, true), '; done', `| ${name}`, ...options];
}
