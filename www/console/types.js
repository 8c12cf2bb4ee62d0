// The types that the console's modules share. The results of queries are defined in `src/lab/src/console`.

/**
 * @typedef {'running' | 'paused' | 'stopping' | 'down' | 'no_power'} NodeState
 * @typedef {{ disk_extra_ms: number, disk_full: boolean, disk_failing: boolean }} HostFaults
 * @typedef {{ id: number, port: number, state: NodeState, faults: HostFaults, is_ready: boolean, is_controller: boolean,
 *   leaders: number, replicas: number, in_sync: number, size_bytes: number | null }} Broker
 * @typedef {{ id: number, port: number, state: NodeState, role: string, epoch: number, log_end_offset: number,
 *   high_watermark: number }} Controller
 * @typedef {{ name: string, is_internal: boolean, partitions: number, replication_factor: number, offline: number,
 *   under_replicated: number, under_min_isr: number, messages: number, messages_per_second: number, size_bytes: number }} TopicSummary
 * @typedef {[timeUs: number, value: number][]} History
 * @typedef {{ id: string, kind: string, state: string, coordinator: number, members: number, topics: Record<string, number>,
 *   lag: number, is_lag_partial: boolean, history: History }} GroupSummary
 * @typedef {[type: string, name: string | null][]} QuotaEntity
 * @typedef {{ number: number, terminal: number, prefix: string, is_running: boolean, failure: number | null }} LastCommand
 * @typedef {{ now_us: number, wall_ms: number, version: string, has_zookeeper: boolean, brokers: Broker[], controllers: Controller[],
 *   topics: TopicSummary[], groups: GroupSummary[], quotas: { entity: QuotaEntity, values: Record<string, number> }[],
 *   last_command: LastCommand | null }} Cluster
 * @typedef {{ start: number, end: number }} Bounds
 * @typedef {{ partition: number, leader: number | null, replicas: number[], isr: number[], bounds: Bounds | null,
 *   size_bytes: number }} Partition
 * @typedef {{ member_id: string, client_id: string, instance_id: string | null, assignment: Record<string, number[]> }} Member
 * @typedef {{ topic: string, partition: number, committed: number | null, bounds: Bounds | null, lag: number | null,
 *   history: History }} GroupOffset
 * @typedef {{ members: Member[], offsets: GroupOffset[] }} Group
 * @typedef {{ name: string, value: string | null, description: string, source: number,
 *   overrides: [name: string, value: string | null, source: number] | null, is_dynamic: boolean }} Property
 * @typedef {{ partition: number, from: number, to: number }} OffsetRange
 * @typedef {{ key: string, value: string, header: string, jq: string }} Filter
 * @typedef {'committed' | 'aborted' | 'pending' | null} Transaction
 * @typedef {{ partition: number, offset: number, timestamp: number, key: string | null, value: string | null, size: number,
 *   transaction: Transaction }} Row
 * @typedef {{ base64: string, size: number }} Field
 * @typedef {{ timestamp: number, is_append_time: boolean, compression: string, transaction: Transaction, key: Field | null,
 *   value: Field | null, headers: [string, string | null][] }} Message
 * @typedef {[timeUs: number, value: number | null][]} Points
 * @typedef {{ node: number | null, client: string | null, value: number | null, points: Points, command: string | null }} Series
 * @typedef {{ name: string, bean: string, attribute: string, unit: string, higher_is_worse: boolean, meaning: string,
 *   series: Series[] }} Metric
 * @typedef {{ metrics: Metric[], faults: { at_us: number, text: string }[] }} Metrics
 */

/**
 * The arguments and the result of each query.
 * @typedef {object} Queries
 * @property {[{}, Cluster]} cluster
 * @property {[{ name: string }, Partition[]]} topic
 * @property {[{ topic: string, timestamp: number }, (number | null)[]]} offsets
 * @property {[{ topic: string, key: string }, number]} partition_for_key
 * @property {[{ id: string }, Group]} group
 * @property {[{ name: string }, Property[]]} topic_config
 * @property {[{ id: number }, Property[]]} broker_config
 * @property {[{ topic: string, ranges: OffsetRange[], newest_first: boolean, filter: Filter, limit: number },
 *   { rows: Row[], remaining: OffsetRange[] }]} messages
 * @property {[{ topic: string, partition: number, offset: number }, Message]} message
 * @property {[{}, Metrics]} metrics
 */

/**
 * Where the cluster runs: in the page's worker, or in `ottla serve`.
 * @typedef {object} Backend
 * @property {(request: string) => Promise<string>} query Sends a query as JSON, and resolves to the response as JSON.
 * @property {(command: string) => Promise<void>} run Types a command in a terminal.
 * @property {boolean} canRewind Whether the timeline can undo a command.
 * @property {() => boolean} hasShortcuts Whether single keys are shortcuts.
 * @property {(route: string[]) => void} [onNavigate]
 * @property {() => string} [moment] Changes when another run, or another point of the timeline, is shown.
 */

/**
 * A command line, in the parts between which it may wrap.
 * @typedef {string[]} Command
 */

/**
 * What the command bar shows. Without a `label`, the command only reads what the view shows.
 * @typedef {object} Action
 * @property {Command} command
 * @property {string} [label] The text of the button that runs it.
 * @property {Notice} [notice]
 * @property {string} [confirm] A name that must be typed first.
 * @property {() => void} [onSuccess]
 */

/**
 * A consequence of an action. `refused` means that Kafka will reject it, and `invalid` that it cannot be run.
 * @typedef {{ level: 'warning' | 'loss' | 'refused' | 'invalid', title: string, text: string }} Notice
 */

/**
 * What a view can use.
 * @typedef {object} Page
 * @property {Cluster} cluster The latest state.
 * @property {boolean} canRewind
 * @property {string} moment See `Backend`.
 * @property {<K extends keyof Queries>(name: K, args: Queries[K][0]) => Promise<Queries[K][1]>} query
 * @property {(...route: string[]) => void} go
 * @property {() => void} refresh Updates the view now.
 * @property {(action: Action) => void} show Sets the view's own command.
 * @property {(action: Action) => void} propose Shows a button's command until it is run or cancelled.
 * @property {(command?: Command) => void} preview Shows a button's command while the button has the pointer or focus.
 * @property {() => void} submit Runs the command, or moves the focus to its button if it has a notice.
 * @property {{ draft?: Draft, baselineUs?: number }} memory State that outlives a view.
 */

/**
 * A message to produce.
 * @typedef {{ key: string, value: string | null, headers: [string, string][] }} Draft
 */

/**
 * @typedef {object} View
 * @property {Node[]} nodes
 * @property {() => void | Promise<void>} update Called when the view opens and after each poll. A rejection is shown as an error.
 * @property {(key: string) => boolean} [onKey] Handles Escape or a shortcut, and returns whether it did.
 * @property {() => void} [close]
 */

export {};
