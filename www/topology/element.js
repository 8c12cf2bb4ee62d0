// The element `<ottla-streams>`, which draws the scenes `topology` and `windows`.
import { SceneElement, define, simpleName, toggle } from '../scene/element.js';
import { h } from '../shared/dom.js';
import { hasWindows, knownInstances, pickApplication } from './application.js';
import { isOneBox } from './focus.js';
import { javaPanel } from './java.js';
import { KeyColours } from './key-colours.js';
import { t } from './messages.js';
import { revealCalls, revealNewest } from './reveal.js';
import { instanceList, legend, summary } from './toolbar.js';
import { topology, withoutInstance } from './topology.js';
import { windows } from './windows.js';

/** @import { Application, Choices, Context, Snapshot } from './types.js' */
/** @typedef {'topology' | 'windows' | 'topics'} Scene */

const STYLES = [new URL('./frame.css', import.meta.url), new URL('./topology.css', import.meta.url), new URL('./windows.css', import.meta.url)];
/** Sizes in CSS pixels. `BAR` is the height of the toolbar, and of the legend. */
const [MIN_WIDTH_BESIDE_JAVA, MAX_JAVA, INSETS, BAR] = [840, 450, 24, 34];
const JAVA_SHARE = 0.42;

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

/**
 * Whether a lesson lists the instances above the scene. One that is simply running is already named where it works.
 * @param {Snapshot} snapshot
 * @param {Application} application
 * @param {Scene} scene
 */
function listsInstances(snapshot, application, scene) {
  const [{ status, actor }, ...others] = application.instances;
  if (others.length > 0) return true;
  if (scene === 'windows') return status !== 'running';
  return !isOneBox(snapshot, application) && (status !== 'running' || snapshot.mentioned.includes(actor?.place ?? ''));
}

/** @extends {SceneElement<Choices>} */
class StreamsElement extends SceneElement {
  #colours = new KeyColours();

  /** @param {Snapshot} snapshot */
  receive = (snapshot) => this.#colours.update(snapshot);

  /** @type {Context['choose']} */
  #choose = (choices) => {
    this.choose(choices);
    if (choices.showsJava) this.querySelector('.java-panel')?.scrollIntoView({ block: 'nearest' });
  };

  /** @type {(snapshot: Snapshot, stage: HTMLElement) => void} */
  draw = (snapshot, stage) => {
    const { choices } = this;
    const instances = knownInstances(snapshot);
    const application = pickApplication(instances, choices.application, snapshot.java);
    const { scenes, scene } = scenesOf(snapshot, application, choices.scene);
    const running = application?.newest.class.startsWith('samples.') ? simpleName(application.newest.class) : null;
    const sample = scene !== 'topics' && (choices.application ? running : snapshot.java ?? running);
    const hasRoom = stage.clientWidth >= MIN_WIDTH_BESIDE_JAVA;
    const showsJava = Boolean(sample) && (choices.showsJava ?? snapshot.java !== null);
    const javaWidth = showsJava && hasRoom ? Math.min(MAX_JAVA, Math.round(stage.clientWidth * JAVA_SHARE)) : 0;
    const height = stage.clientHeight - this.offsetTop;
    const { has_controls: hasControls } = snapshot;
    const hasToolbar = hasControls || (application && listsInstances(snapshot, application, scene));
    /** @type {Context} */
    const cx = {
      snapshot, choices, width: stage.clientWidth - javaWidth - INSETS, height: height - BAR * (hasToolbar ? 2 : 1),
      hasJavaBeside: javaWidth > 0, colour: this.#colours.colour, choose: this.#choose, send: this.send,
    };
    const drawing = drawScene(cx, application, scene);
    const javaToggle = sample && toggle(t('java'), showsJava, () => cx.choose({ showsJava: !showsJava }));
    this.className = `shows-${scene} ${javaWidth ? 'has-java-beside' : ''} ${hasControls ? '' : 'is-lesson'}`;
    this.style.cssText = `--java-width: ${javaWidth}px; --top: ${this.offsetTop}px; --height: ${height}px`;
    this.update([
      h('div', { class: 'streams-scene' },
        hasToolbar && h('div', { class: 'scene-toolbar' }, application && instanceList(cx, application),
          hasControls && h('div', { class: 'scene-choice', role: 'group', 'aria-label': t('scenes') },
            scenes.length > 1 && scenes.map((name) => toggle(t(`scene-${name}`), name === scene, () => cx.choose({ scene: name }))),
            javaToggle)),
        drawing && [drawing, h('div', { class: 'streams-foot' }, legend(snapshot, drawing), !hasControls && javaToggle)]),
      sample && showsJava && javaPanel(cx, sample, (sample === running && application?.newest.properties) || []),
    ], hasControls && scene !== 'topics' && summary(snapshot, application, scene));
    revealCalls(this);
    revealNewest(this, stage);
  };
}

export const ready = define('ottla-streams', StreamsElement, STYLES);
