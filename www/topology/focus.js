// What a lesson's step draws of an application. The sandbox and the challenges draw all of it.
import { partitionCount } from './application.js';

/** @import { SubtopologyRow } from '../types/view.js' */
/** @import { Application, Snapshot } from './types.js' */

/**
 * Whether a topic gets a row. A scene may name an internal topic without its prefix, because the learner chooses the `application.id`.
 * @param {Snapshot} snapshot
 * @param {Application} application
 * @param {{ name: string }} topic
 */
export function drawsTopic({ has_controls: hasControls, scene_topics: wanted, mentioned, hidden }, { id }, { name }) {
  if (hasControls) return true;
  const isWanted = wanted.length === 0 || wanted.some((other) => name === other || name === `${id}-${other}`);
  return !hidden.includes(`topic:${name}`) && (isWanted || mentioned.includes(`topic:${name}`));
}

/**
 * A sub-topology without state is left out together with its source topics.
 * @param {Snapshot} snapshot
 * @param {Application} application
 * @param {SubtopologyRow} subtopology
 */
export const drawsSubtopology = (snapshot, application, { id, is_global: isGlobal, sources, changelogs }) => isGlobal || changelogs.length > 0
  || sources.some((topic) => drawsTopic(snapshot, application, topic))
  || snapshot.mentioned.some((place) => place === `subtopology:${id}` || place.startsWith(`task:${id}_`));

/**
 * Whether the application is one box, because the step is not about how it divides its work.
 * @param {Snapshot} snapshot
 * @param {Application} application
 */
export function isOneBox(snapshot, application) {
  const sources = application.subtopologies.flatMap((row) => row.sources);
  return !snapshot.has_controls && application.instances.length === 1 && partitionCount(snapshot, sources) <= 1
    && !sources.some((topic) => topic.is_internal && drawsTopic(snapshot, application, topic))
    && !snapshot.mentioned.some((place) => /^(task|subtopology):/.test(place));
}
