// The element `<ottla-services>`, which draws the scenes `connect`, `schemas` and `security`.
import { SceneElement, define, toggle } from '../scene/element.js';
import { hasChanged, reveal } from '../scene/reveal.js';
import { security } from '../security/scene.js';
import { h } from '../shared/dom.js';
import { connect } from './connect.js';
import { t } from './messages.js';
import { schemas } from './schemas.js';

/** @import { Snapshot } from '../scene/types.js' */
/** @import { Choices } from './types.js' */
/** @typedef {'connect' | 'schemas' | 'security' | 'topics'} Scene */

const STYLES = [
  new URL('./services.css', import.meta.url), new URL('./connect.css', import.meta.url),
  new URL('./schemas.css', import.meta.url), new URL('./step.css', import.meta.url), new URL('../security/security.css', import.meta.url),
];
const SCENES = { connect, schemas, security, topics: connect };
const FAILURE = ':is(.pipe-error.is-fatal, .dead-letters.has-record, .wire-client.is-failed, .gate[data-check="failed"]):not(.is-covered)';
const DECISIVE_ACL = '.acls:not(.is-covered) :is(.is-missing, .is-denies):not(.is-covered)';

/**
 * The scenes that the user can choose from, and the one that is shown.
 * @param {Snapshot} snapshot
 * @param {string | undefined} chosen
 */
function scenesOf(snapshot, chosen) {
  /** @type {Scene[]} */
  const scenes = [];
  const killed = snapshot.is_overview ? snapshot.exited.filter((old) => old.is_killed) : [];
  if (snapshot.workers || snapshot.show === 'connect' || killed.some((old) => old.worker)) scenes.push('connect');
  if (snapshot.schemas || snapshot.show === 'schemas' || killed.some((old) => old.is_registry)) scenes.push('schemas');
  if (snapshot.security || snapshot.show === 'security') scenes.push('security');
  if (snapshot.is_overview) scenes.push('topics');
  return { scenes, scene: scenes.find((name) => name === chosen) ?? scenes.find((name) => name === snapshot.show) ?? scenes[0] };
}

/** @extends {SceneElement<Choices>} */
class ServicesElement extends SceneElement {
  /** @type {(snapshot: Snapshot, stage: HTMLElement) => void} */
  draw = (snapshot, stage) => {
    const { choices, choose, send } = this;
    const { scenes, scene } = scenesOf(snapshot, choices.scene);
    const drawScene = SCENES[scene === 'topics' ? scenes[0] : scene];
    const { processes, list, options, content, summary } = drawScene({ snapshot, choices, choose, send, width: this.clientWidth });
    this.className = `shows-${scene}`;
    this.update([
      h('div', { class: 'scene-toolbar' }, processes, scene !== 'topics' && list,
        h('div', { class: 'scene-choice', role: 'group', 'aria-label': t('scenes') }, scene !== 'topics' && options,
          scenes.length > 1 && scenes.map((name) => toggle(t(`scene-${name}`), name === scene, () => choose({ scene: name }))))),
      scene !== 'topics' && content,
    ].flat(), scene !== 'topics' && summary);
    const [highlight, failure, acl] = ['[data-meant]', FAILURE, DECISIVE_ACL].map((selector) => this.querySelector(selector));
    const target = acl ?? failure ?? this.querySelector('.is-row .pipe-offsets') ?? highlight;
    const client = this.querySelector('[data-client]')?.getAttribute('data-client');
    // A new client's checks are at the top.
    if (client && hasChanged(stage, client) && !highlight) stage.scrollTop = 0;
    reveal(this, stage, { target, subject: [target?.className, client], highlight: highlight ?? (acl && failure) });
  };
}

export const ready = define('ottla-services', ServicesElement, STYLES);
