// The types of the scenes `connect`, `schemas` and `security`.

/** @import { Actor, Command, Process, Snapshot } from '../scene/types.js' */
/** @import { ConnectError, ConnectState, ConnectTask, ConnectWorker, ConnectorRow, ExternalSystem } from '../types/view.js' */
/** @import { SchemaOutline, SchemaUse, SubjectRow, TaskStage, TracedRecord, TracedValue } from '../types/view.js' */

/**
 * What the user has chosen. `delivered`, `undelivered` and `record` are the keys of the records to show.
 * @typedef {object} Choices
 * @property {string} [scene]
 * @property {string} [pipeline]
 * @property {string} [delivered]
 * @property {string} [undelivered]
 * @property {boolean} [showsWholeValues]
 * @property {string} [subject]
 * @property {string} [record]
 * @property {boolean} [showsAllVersions]
 * @property {number} [client] The process to show, as long as `latestClient` is the latest one.
 * @property {number} [latestClient]
 */

/**
 * What a scene needs to draw itself.
 * @typedef {object} Context
 * @property {Snapshot} snapshot
 * @property {Choices} choices
 * @property {number} width The room for the scene, in CSS pixels.
 * @property {(choices: Choices) => void} choose Changes choices, and draws again.
 * @property {(command: Command) => void} send
 */

/**
 * @typedef {import('../shared/dom.js').Child} Child
 * @typedef {{ processes: Child, list?: Child, options?: Child, content: Child, summary: Child }} Drawing
 * @typedef {ConnectState | 'suspended' | 'starting' | 'rebalancing' | 'exited'} Status
 * @typedef {{ pid: number, command: string, port: string | null }} Exited A worker, or a registry if it has no port.
 */

/**
 * A task that a connector should have. It has a `task` and a `worker` only while a process holds it.
 * @typedef {{ id: string, status: Status, task?: ConnectTask, worker?: ConnectWorker }} TaskSlot
 */

/**
 * A connector with its tasks on all workers of its cluster.
 * @typedef {object} Connector
 * @property {string} key
 * @property {ConnectorRow} row
 * @property {Status} status The most severe status of the connector and its tasks.
 * @property {TaskSlot[]} slots
 * @property {ConnectTask[]} tasks
 * @property {string[]} topics
 * @property {string | null} deadLetterTopic
 * @property {TaskStage[]} stages
 * @property {ExternalSystem} external
 */

/**
 * The connectors on both sides of a topic.
 * @typedef {{ key: string, source?: Connector, topics: string[], sink?: Connector }} Pipeline
 */

/**
 * A record's value or fate at one stage. `before` is the value that a transform received.
 * @typedef {{ value: TracedValue, before?: TracedValue } | { written: string } | { error: ConnectError | null, stage: string | null } | { isFiltered: true }} Step
 */

/**
 * A record's way through a pipeline. `last` is its part in the last task that saw it, and `steps` has one entry for each stage.
 * @typedef {{ key: string, last: TracedRecord, isInSink: boolean, steps: (Step | undefined)[] }} Trace
 */

/**
 * What the scene `schemas` can be about: a subject, a topic, or both.
 * @typedef {{ name: string, subject?: SubjectRow, topic?: string }} Focus
 */

/**
 * A producer or consumer of the topic. It has a `use` if its serializer or deserializer uses the registry.
 * @typedef {{ actor?: Actor, process?: Process, use?: SchemaUse, schema?: SchemaOutline, version?: number }} Client
 */

export {};
