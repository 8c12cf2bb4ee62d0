// The types of the Streams scenes. `src/ui/src/view/stage/streams.rs` writes the snapshot and reads the commands.

/** @import { ArrivalRow, RecordCell, StreamsInstance, SubtopologyRow, TaskRow, WindowRow, WindowsView } from '../types/view.js' */

/**
 * @typedef {object} Snapshot
 * @property {string} show The scene that the lesson chose.
 * @property {string | null} java The sample whose source the lesson shows.
 * @property {string[]} scene_topics The topics to draw before an instance starts. If empty, all are drawn.
 * @property {string[]} hidden The places that are hidden until a question is answered.
 * @property {string[]} mentioned The places that the open step mentions.
 * @property {boolean} is_overview Whether no lesson has chosen a scene.
 * @property {boolean} is_comparison Whether this is the diagram of a what-if run, which takes no input.
 * @property {StreamsInstance[]} instances
 * @property {Process[]} processes The running and the recently exited client programs.
 * @property {[group: string, topic: string, partition: number, offset: number][]} committed The committed offsets.
 * @property {Log[]} logs The leader's log of each partition.
 */

/**
 * @typedef {{ pid: number, command: string, terminal: number | null, error: string | null }} Process
 * @typedef {{ topic: string, partition: number, is_offline: boolean, start_offset: number, earlier_records: number, cells: RecordCell[] }} Log
 * @typedef {'running' | 'rebalancing' | 'stopping' | 'stopped' | 'failed' | 'paused'} Status
 * @typedef {StreamsInstance & { letter: string, name: string, status: Status, has_exited: boolean }} Instance
 * @typedef {{ id: string, newest: StreamsInstance, instances: Instance[], subtopologies: SubtopologyRow[] }} Application
 * @typedef {{ instance: Instance, task: TaskRow }} Assignment
 * @typedef {{ inspect_record: [string, number] } | { inspect_process: number } | { kill: number } | { run: string } | { show_topics: boolean }} Command
 */

/**
 * What the user has chosen in the diagram. An absent field has its default.
 * @typedef {{ scene?: string, application?: string, firstPartition?: number, showsJava?: boolean, showsWholeFile?: boolean, showsEarlier?: boolean }} Choices
 */

/**
 * What a scene needs to draw itself.
 * @typedef {object} Context
 * @property {Snapshot} snapshot
 * @property {Choices} choices
 * @property {number} width The room for the scene, in CSS pixels.
 * @property {number} height
 * @property {(key: string | null) => string} colour The CSS class of a record key.
 * @property {(choices: Choices) => void} choose Changes choices, and draws again.
 * @property {(command: Command) => void} send
 */

/**
 * The windows of all keys that have the same bounds. The grace period is drawn from `graceStart` to `close`.
 * @typedef {{ start: number, end: number, graceStart: number, close: number, closedBy: number | null, rows: WindowRow[] }} Bar
 */

/**
 * The windows of one task, ready to be drawn.
 * @typedef {object} Chart
 * @property {Context} cx
 * @property {WindowsView} view
 * @property {ArrivalRow[]} arrivals
 * @property {Bar[]} bars
 * @property {import('./time-axis.js').Axis} axis
 * @property {number} width
 * @property {boolean} hasOneKey
 * @property {(ms: number) => string} time
 * @property {(bar: Bar) => string} range
 */

export {};
