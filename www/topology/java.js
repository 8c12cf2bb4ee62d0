// The read-only Java source of a sample application, and the download of its Maven project.
import { h } from '../console/dom.js';
import { save, zip } from '../zip.js';
import { t } from './messages.js';
import { toggle } from './toolbar.js';

/** @import { Context } from './types.js' */

const ARCHIVE = 'streams-samples';

/** The groups of {@link TOKEN}, as CSS classes. */
const TOKEN_CLASSES = ['java-comment', 'java-string', 'java-keyword', 'java-literal', 'java-method'];
const TOKEN = new RegExp([
  /(\/\/.*|^\/?\*.*)/,
  /("(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])')/,
  /\b(boolean|case|catch|class|default|double|else|final|for|if|import|int|long|new|package|private|public|return|static|switch|throws?|try|var|void)\b/,
  /\b(\d[\d_.]*L?|true|false|null)\b/,
  /\b([a-z]\w*)(?=\()/,
].map(({ source }) => source).join('|'));

/** The properties that define windows: the class of their colour, their name in the diagram, and the window types that use them. */
const WINDOW_PROPERTIES = new Map([
  ['window.size.seconds', { tone: 'sets-size', name: t('window-size'), types: ['tumbling', 'hopping'] }],
  ['window.advance.seconds', { tone: '', name: t('window-advance'), types: ['hopping'] }],
  ['window.gap.seconds', { tone: 'sets-size', name: t('window-gap'), types: ['session'] }],
  ['window.grace.seconds', { tone: 'sets-grace', name: t('window-grace'), types: ['tumbling', 'hopping', 'session'] }],
]);

/** @type {Record<string, string> | 'failed' | undefined} The text of each file, by its path. */
let project;
/** @type {Promise<void> | undefined} */
let loading;

/**
 * Fetches the project once, and then draws again.
 * @param {Context} cx
 */
function load(cx) {
  loading ??= fetch(new URL('./project.json', import.meta.url))
    .then((response) => (response.ok ? response.json() : 'failed')).catch(() => 'failed').then((result) => { project = result; });
  loading.then(() => cx.choose({}));
}

/** @param {string} line A line without its indentation. */
const highlight = (line) => line.split(TOKEN).map((text, index) => {
  const kind = TOKEN_CLASSES[index % (TOKEN_CLASSES.length + 1) - 1];
  return text && kind ? h('span', { class: kind }, text) : text;
});

/**
 * The first line and the end of the body of the method `topology`, or of the file if it has none.
 * @param {string[]} lines
 */
function topologyRange(lines) {
  const header = lines.findIndex((line) => line.includes('static Topology topology('));
  const end = header < 0 ? -1 : lines.indexOf(lines[header].replace(/\S.*/, '}'), header);
  return end < 0 ? [0, lines.length] : [header + 1, end];
}

/**
 * The current value of the property that a line reads, if that property has an effect.
 * @param {string} line
 * @param {Map<string, string>} properties Empty before the application starts.
 * @returns {[tone: string, note: string]}
 */
function annotation(line, properties) {
  const [, property = '', fallback = ''] = /settings\.\w+\("([\w.]+)"(?:, (\d+))?/.exec(line) ?? [];
  const [window, value] = [WINDOW_PROPERTIES.get(property), properties.get(property)];
  if (!window) return ['', value ? `${property}=${value}` : ''];
  const { tone, name, types } = window;
  if (!types.includes(properties.get('window.type') ?? 'tumbling')) return ['', ''];
  return [tone, properties.size > 0 ? t('java-setting', { name, value: t('seconds', { seconds: value ?? fallback }) }) : name];
}

/**
 * @param {string} line
 * @param {number} number
 * @param {Map<string, string>} properties
 */
function codeLine(line, number, properties) {
  const [tone, note] = annotation(line, properties);
  // Half of the indentation is enough to show the structure in a narrow panel.
  return h('div', { class: `java-line ${tone}`, 'data-line': number, style: `--indent: ${Math.max(0, line.search(/\S/)) / 2}ch` },
    h('code', {}, highlight(line.trimStart())), h('b', {}, note));
}

/**
 * @param {Context} cx
 * @param {string} name
 * @param {Map<string, string>} properties
 */
function listing(cx, name, properties) {
  if (project === undefined) {
    load(cx);
    return h('p', { role: 'status' }, t('java-loading'));
  }
  if (project === 'failed') {
    const onclick = () => {
      project = loading = undefined;
      cx.choose({});
    };
    return h('p', { role: 'alert' }, t('java-failed'), ' ', h('button', { type: 'button', class: 'button', onclick }, t('java-retry')));
  }
  const lines = project[`src/main/java/samples/${name}`]?.trimEnd().split(/\r?\n/);
  if (!lines) return h('p', {}, t('java-missing', { name }));
  const [first, end] = cx.choices.showsWholeFile ? [0, lines.length] : topologyRange(lines);
  const indent = Math.max(0, lines[first].search(/\S/));
  return lines.slice(first, end).map((line, index) => codeLine(line.slice(indent), first + index + 1, properties));
}

function download() {
  if (typeof project === 'object') save(`${ARCHIVE}.zip`, zip(Object.entries(project).map(([path, text]) => [`${ARCHIVE}/${path}`, text])));
}

/**
 * @param {Context} cx
 * @param {string} sample Its simple class name.
 * @param {[string, string][]} properties Those of its newest instance.
 */
export function javaPanel(cx, sample, properties) {
  const [name, isWhole] = [`${sample}.java`, cx.choices.showsWholeFile ?? false];
  return h('div', { class: 'java-panel' },
    h('div', { class: 'java-head' }, h('h3', {}, name), h('small', {}, t('java-read-only')),
      toggle(t('java-whole-file'), isWhole, () => cx.choose({ showsWholeFile: !isWhole }))),
    h('div', { class: 'java-source', tabindex: 0, role: 'group', 'aria-label': t('java-source', { name }) }, listing(cx, name, new Map(properties))),
    h('div', { class: 'java-foot' }, h('small', {}, t('java-equivalent')),
      h('button', { type: 'button', class: 'button', disabled: typeof project !== 'object', onclick: download }, t('java-download'))));
}
