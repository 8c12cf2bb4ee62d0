// The types of the Streams scenes.

/** @import { ArrivalRow, StreamsInstance, SubtopologyRow, TaskRow, WindowRow, WindowsView } from '../types/view.js' */

/**
 * @typedef {import('../scene/types.js').Snapshot} Snapshot
 * @typedef {import('../scene/types.js').Actor} Actor
 * @typedef {import('../scene/types.js').Log} Log
 * @typedef {import('../scene/types.js').Command} Command
 * @typedef {'running' | 'rebalancing' | 'stopping' | 'stopped' | 'failed' | 'paused'} Status
 * @typedef {StreamsInstance & { letter: string, name: string, status: Status, has_exited: boolean, is_killed?: boolean, actor?: Actor }} Instance
 * @typedef {{ id: string, newest: StreamsInstance, instances: Instance[], subtopologies: SubtopologyRow[] }} Application
 * @typedef {{ instance: Instance, task: TaskRow }} Assignment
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
 * @property {boolean} hasJavaBeside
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
 * @property {boolean} hasStreamTime Whether stream time is drawn.
 * @property {(ms: number) => string} time
 * @property {(bar: Bar) => string} range
 */

export {};
