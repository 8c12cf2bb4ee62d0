// How commands connect to a secured listener: they read the client's settings from files in the home directory.

/** @import { Cluster } from '../types/lab.js' */
/** @import { Command } from './types.js' */

const JAVA_FILE = '~/admin.properties';
const KCAT_FILE = '~/kcat.conf';

/**
 * A broker that works, if there is one.
 * @param {Cluster} cluster
 */
export const bootstrapBroker = ({ brokers }) => brokers.find((each) => each.state === 'running' && each.is_ready) ?? brokers.at(0);

/** @param {Cluster} cluster */
export const protocol = (cluster) => bootstrapBroker(cluster)?.protocol ?? 'PLAINTEXT';

/**
 * The option that gives a Java tool its settings, if it needs any.
 * @param {Cluster} cluster
 * @param {string} [oldName] The option's name before Kafka 4.2.
 */
export const javaLogin = (cluster, oldName = 'command-config') =>
  protocol(cluster) !== 'PLAINTEXT' && `--${Number.parseFloat(cluster.version) >= 4.2 ? 'command-config' : oldName} ${JAVA_FILE}`;

/**
 * The option that gives kcat its settings, if it needs any.
 * @param {Cluster} cluster
 */
export const kcatLogin = (cluster) => protocol(cluster) !== 'PLAINTEXT' && `-F ${KCAT_FILE}`;

/**
 * The message for a command that reads a settings file that does not exist.
 * @param {Cluster} cluster
 * @param {Command} command
 */
export function missingFile(cluster, command) {
  /** @param {string} file */
  const reads = (file) => command.some((part) => part.endsWith(` ${file}`));
  if (!cluster.has_admin_properties && reads(JAVA_FILE)) return 'no-admin-properties';
  return !cluster.has_kcat_conf && reads(KCAT_FILE) ? 'no-kcat-conf' : undefined;
}
