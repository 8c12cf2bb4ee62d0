// The types that the console's modules share. Those of queries and their results are generated, in `www/types`.

/** @import { Cluster, GroupSummary, Query, Quota, Results, Series } from '../types/lab.js' */
/** @import { Variables } from './messages.js' */

/**
 * @typedef {GroupSummary['history']} History
 * @typedef {Series['points']} Points
 * @typedef {Quota['entity']} QuotaEntity
 * @typedef {{ [Each in Query as keyof Each]: Each[keyof Each] }} Queries The arguments of each query.
 */

/**
 * The variables of each pair of messages `ID` and `ID-text`, by `ID`.
 * @typedef {{ [Id in keyof Variables as `${Id}-text` extends keyof Variables ? Id : never]:
 *   Variables[Id | (`${Id}-text` & keyof Variables)] }} TitledMessages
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
 * @property {<K extends keyof Queries>(name: K, args: Queries[K]) => Promise<Results[K]>} query
 * @property {(...route: string[]) => void} go
 * @property {() => void} refresh Updates the view now.
 * @property {(action: Action) => void} show Sets the view's own command.
 * @property {(action: Action) => void} propose Shows a button's command until it is run or cancelled.
 * @property {(command?: Command) => void} preview Shows a button's command while the button has the pointer or focus.
 * @property {() => void} submit Runs the command, or moves the focus to its button if it has a notice.
 * @property {{ draft?: Draft, baselineUs?: number }} memory State that outlives a view.
 */

/**
 * A message to produce. Its text can contain bytes; see `RAW_BYTE`. With an empty `partition`, the producer selects one.
 * @typedef {{ key: string | null, value: string | null, headers: [string, string | null][], partition: string }} Draft
 */

/**
 * @typedef {object} View
 * @property {Node[]} nodes
 * @property {() => void | Promise<void>} update Called when the view opens and after each poll. A rejection is shown as an error.
 * @property {(key: string) => boolean} [onKey] Handles Escape or a shortcut, and returns whether it did.
 * @property {() => void} [close]
 */

export {};
