// The element `<ottla-streams>`, which `src/ui/src/view/stage/streams.rs` renders inside the diagram.
import { h, patch } from '../console/dom.js';
import { hasWindows, knownInstances, pickApplication, simpleName } from './application.js';
import { javaPanel } from './java.js';
import { Marks } from './marks.js';
import { t } from './messages.js';
import { revealCalls, revealNewest } from './reveal.js';
import { instanceList, legend, summary, toggle } from './toolbar.js';
import { topology, withoutInstance } from './topology.js';
import { windows } from './windows.js';

/** @import { Application, Choices, Context, Instance, Snapshot } from './types.js' */
/** @typedef {'topology' | 'windows' | 'topics'} Scene */

const STYLES = [new URL('./frame.css', import.meta.url), new URL('./topology.css', import.meta.url), new URL('./windows.css', import.meta.url)];
/** Sizes in CSS pixels. `BARS` is the height of the toolbar and the legend. */
const [MIN_WIDTH_BESIDE_JAVA, MAX_JAVA, INSETS, BARS] = [840, 450, 24, 68];
const JAVA_SHARE = 0.36;

/**
 * The scenes that the user can choose from, and the one that is shown.
 * @param {Snapshot} snapshot
 * @param {Application | undefined} application
 * @param {string | undefined} chosen
 */
function scenesOf({ is_overview: isOverview, show }, application, chosen) {
  /** @type {Scene[]} */
  const scenes = application && hasWindows(application) ? ['topology', 'windows'] : ['topology'];
  if (isOverview) scenes.push('topics');
  return { scenes, scene: scenes.find((name) => name === (chosen ?? (isOverview ? 'windows' : show))) ?? 'topology' };
}

/**
 * @param {Context} cx
 * @param {Application | undefined} application
 * @param {Scene} scene
 */
function drawScene(cx, application, scene) {
  if (scene === 'topics') return undefined;
  if (!application) return withoutInstance(cx);
  return scene === 'windows' ? windows(cx, application) : topology(cx, application);
}

class StreamsElement extends HTMLElement {
  #json = '';
  /** @type {Snapshot | undefined} */
  #snapshot;
  /** @type {Instance[]} */
  #instances = [];
  /** @type {Choices} */
  #choices = {};
  #marks = new Marks();
  // Drawing can add a scroll bar, which the observer must not see within its own callback.
  #observer = new ResizeObserver(() => requestAnimationFrame(() => this.#draw()));

  /** @param {string} json */
  set snapshot(json) {
    if (json === this.#json) return;
    /** @type {Snapshot} */
    const snapshot = JSON.parse(json);
    const subject = (/** @type {Snapshot | undefined} */ of) => String([of?.show, of?.java, of?.mentioned]);
    // The user's choices must not hide what the lesson turns to.
    if (subject(snapshot) !== subject(this.#snapshot)) this.#choices = {};
    this.#marks.update(snapshot);
    [this.#json, this.#snapshot, this.#instances] = [json, snapshot, knownInstances(snapshot, this.#instances, this.#marks.letter)];
    this.#draw();
  }

  connectedCallback() {
    if (this.parentElement) this.#observer.observe(this.parentElement);
    this.#draw();
  }

  disconnectedCallback() {
    this.#observer.disconnect();
  }

  /** @type {Context['send']} */
  #send = (command) => this.dispatchEvent(new CustomEvent('ottla-streams-command', { bubbles: true, detail: JSON.stringify(command) }));

  /** @type {Context['choose']} */
  #choose = (choices) => {
    Object.assign(this.#choices, choices);
    this.#draw();
    if (choices.scene) this.#send({ show_topics: choices.scene === 'topics' });
    if (choices.showsJava) this.querySelector('.java-panel')?.scrollIntoView({ block: 'nearest' });
  };

  #draw() {
    const [snapshot, choices, stage] = [this.#snapshot, this.#choices, this.parentElement];
    if (!snapshot || !stage?.clientWidth) return;
    const application = pickApplication(this.#instances, choices.application, snapshot.java);
    const { scenes, scene } = scenesOf(snapshot, application, choices.scene);
    const running = application?.newest.class.startsWith('samples.') ? simpleName(application.newest.class) : null;
    const sample = scene !== 'topics' && (choices.application ? running : snapshot.java ?? running);
    const hasRoom = stage.clientWidth >= MIN_WIDTH_BESIDE_JAVA;
    const showsJava = Boolean(sample) && (choices.showsJava ?? snapshot.java !== null);
    const javaWidth = showsJava && hasRoom ? Math.min(MAX_JAVA, Math.round(stage.clientWidth * JAVA_SHARE)) : 0;
    const height = stage.clientHeight - this.offsetTop;
    /** @type {Context} */
    const cx = {
      snapshot, choices, width: stage.clientWidth - javaWidth - INSETS, height: height - BARS, colour: this.#marks.colour, choose: this.#choose, send: this.#send,
    };
    const drawing = drawScene(cx, application, scene);
    this.className = `shows-${scene} ${javaWidth ? 'has-java-beside' : ''}`;
    this.style.cssText = `--java-width: ${javaWidth}px; --top: ${this.offsetTop}px; --height: ${height}px`;
    this.#update(snapshot.hidden, [
      h('div', { class: 'streams-scene' },
        h('div', { class: 'streams-toolbar' }, application && instanceList(cx, application),
          h('div', { class: 'streams-choice', role: 'group', 'aria-label': t('scenes') },
            scenes.length > 1 && scenes.map((name) => toggle(t(`scene-${name}`), name === scene, () => cx.choose({ scene: name }))),
            sample && toggle(t('java'), showsJava, () => cx.choose({ showsJava: !showsJava })))),
        drawing && [drawing, legend(drawing)]),
      sample && showsJava && javaPanel(cx, sample, (sample === running && application?.newest.properties) || []),
    ]);
    revealCalls(this);
    revealNewest(this, stage);
    const slot = stage.querySelector('.streams-summary');
    // The totals could answer the question for which a place is hidden.
    if (slot) patch(slot, snapshot.hidden.length === 0 && scene !== 'topics' && summary(snapshot, application, scene));
  }

  /**
   * Replaces the content, keeps the lesson's highlights and the focus, and covers the hidden places.
   * @param {string[]} hidden
   * @param {import('../console/dom.js').Child} content
   */
  #update(hidden, content) {
    const at = (/** @type {string} */ place) => this.querySelectorAll(`[data-place~="${CSS.escape(place)}"]`);
    const meant = new Set([...this.querySelectorAll('[data-meant]')].map((node) => node.getAttribute('data-meant') ?? ''));
    const hadFocus = this.contains(document.activeElement);
    patch(this, content);
    for (const place of meant) at(place).forEach((node) => node.setAttribute('data-meant', place));
    for (const place of hidden) at(place).forEach((node) => node.classList.add('is-covered'));
    if (hadFocus && !this.contains(document.activeElement)) this.parentElement?.focus({ preventScroll: true });
  }
}

/** Resolves once the styles have loaded and the element is defined. */
export const ready = Promise.all(STYLES.map(({ href }) => new Promise((onload, onerror) => {
  document.head.append(h('link', { rel: 'stylesheet', href, onload, onerror }));
}))).then(() => customElements.define('ottla-streams', StreamsElement));
