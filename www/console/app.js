// The console's frame: navigation, polling and keyboard shortcuts around one view and the command bar.
import { h, patch } from '../shared/dom.js';
import { allowTranslation } from '../shared/translation.js';
import { aclsView, addAclView } from './acls.js';
import { alerts } from './alerts.js';
import { CommandBar } from './bar.js';
import { brokerView } from './config.js';
import { connectorView, connectorsView } from './connectors.js';
import { groupView, groupsView } from './groups.js';
import { missingFile, protocol } from './login.js';
import { logsView } from './logs.js';
import { t } from './messages.js';
import { metricsView } from './metrics.js';
import { overviewView } from './overview.js';
import { quotasView } from './quotas.js';
import { subjectView, subjectsView } from './subjects.js';
import { topicView } from './topic.js';
import { createTopicView, topicsView } from './topics.js';
import { setPasswordView, usersView } from './users.js';
import { empty, input, notice } from './widgets.js';

/** @import { Cluster } from '../types/lab.js' */
/** @import { Action, Backend, Page, View } from './types.js' */

const POLL_MS = 400;
const STYLES = [
  new URL('./console.css', import.meta.url), new URL('./views.css', import.meta.url), new URL('./records.css', import.meta.url),
];
const SECTIONS = /** @type {const} */ (['overview', 'topics', 'groups', 'metrics', 'quotas', 'logs', 'connectors', 'subjects', 'security']);
const MAX_SUGGESTIONS = 20;
/** @type {Record<string, [section: string, create: (page: Page, ...args: string[]) => View]>} */
const VIEWS = {
  overview: ['overview', overviewView], broker: ['overview', brokerView],
  topics: ['topics', topicsView], 'create-topic': ['topics', createTopicView], topic: ['topics', topicView],
  groups: ['groups', groupsView], group: ['groups', groupView], metrics: ['metrics', metricsView], quotas: ['quotas', quotasView],
  logs: ['logs', logsView], connectors: ['connectors', connectorsView], connector: ['connectors', connectorView],
  subjects: ['subjects', subjectsView], subject: ['subjects', subjectView],
  security: ['security', aclsView], acls: ['security', aclsView], 'add-acl': ['security', addAclView],
  users: ['security', usersView], 'set-password': ['security', setPasswordView],
};

/**
 * Creates the console in the shadow root of a new element, so that its styles and the page's do not mix.
 * @param {Backend} backend
 * @param {string[]} route
 */
export function createConsole(backend, route) {
  return new Console(backend, route);
}

/**
 * Adds a notice to an action whose command cannot log in. A more serious notice stays.
 * @param {Cluster} cluster
 * @param {Action} action
 * @returns {Action}
 */
function withLoginNotice(cluster, action) {
  const id = missingFile(cluster, action.command);
  if (!id || action.notice?.level === 'loss' || action.notice?.level === 'invalid') return action;
  return { ...action, notice: notice('refused', id, { protocol: protocol(cluster) }) };
}

class Console {
  node = h('div', { class: 'console-host' });
  #root = this.node.attachShadow({ mode: 'open' });
  #sections = h('div', { class: 'sections' });
  #suggestions = h('datalist', { id: 'names' });
  #search = input({ type: 'search', list: 'names', placeholder: t('search'), 'aria-label': t('search-label'), title: '/' });
  #error = h('div', { class: 'error', role: 'alert', hidden: true });
  #main = h('div', { class: 'view', tabindex: -1 }, empty(t('connecting')));
  /** @type {View | undefined} */
  #view;
  /** @type {Page | undefined} */
  #page;
  /** Counts the calls of `start` and `stop`, so that an earlier polling loop ends. */
  #run = 0;
  #isUpdating = false;
  #isStale = false;
  #backend;
  #route;
  #bar;

  /**
   * @param {Backend} backend
   * @param {string[]} route
   */
  constructor(backend, route) {
    this.#backend = backend;
    this.#route = route;
    this.#bar = new CommandBar(backend);
    const nav = h('nav', { 'aria-label': t('console') }, this.#sections, this.#search, this.#suggestions);
    const frame = h('div', { class: 'console', hidden: true, onkeydown: (event) => this.#onKey(event) }, nav, this.#error, this.#main, this.#bar.node);
    const links = STYLES.map((url) => h('link', { rel: 'stylesheet', href: url.href }));
    const loaded = links.map((link) => new Promise((resolve) => { link.onload = link.onerror = resolve; }));
    /** Resolves when the styles have loaded and the console is visible. */
    this.ready = Promise.all(loaded).then(() => { frame.hidden = false; });
    allowTranslation(this.#root);
    this.#root.append(...links, frame);
    this.#search.addEventListener('input', () => this.#suggest());
    this.#search.addEventListener('change', () => this.#find());
  }

  /** Polls the cluster until `stop`. The view is rebuilt, because the cluster may be a different one now. */
  async start() {
    this.stop();
    const run = this.#run;
    while (run === this.#run) {
      const began = performance.now();
      if (!document.hidden) await this.#poll(run);
      // A busy or very large cluster is polled less often.
      await new Promise((resolve) => { setTimeout(resolve, Math.min(5000, Math.max(POLL_MS, 3 * (performance.now() - began)))); });
    }
  }

  stop() {
    this.#run += 1;
    this.#view?.close?.();
    this.#view = undefined;
  }

  focus() {
    this.#main.focus({ preventScroll: true });
  }

  /** @param {string[]} route */
  open(route) {
    const hadFocus = this.#root.activeElement !== null;
    const [name, ...args] = Object.hasOwn(VIEWS, route[0]) ? route : ['overview'];
    this.#route = [name, ...args];
    if (!this.#page) return;
    this.#view?.close?.();
    this.#bar.reset();
    this.#view = VIEWS[name][1](this.#page, ...args);
    this.#main.className = `view is-${name}`;
    this.#main.replaceChildren(...this.#view.nodes);
    this.#isUpdating = false;
    this.#update();
    const target = this.#main.querySelector('[data-autofocus], [aria-current]') ?? this.#main;
    if (hadFocus && target instanceof HTMLElement) target.focus({ preventScroll: true });
  }

  /** @type {Page['query']} */
  #query = async (name, args) => {
    /** @type {import('../types/lab.js').Response<any>} */
    const response = JSON.parse(await this.#backend.query(JSON.stringify({ [name]: args })));
    if ('error' in response) throw new Error(response.error);
    return response.ok;
  };

  /** @param {number} run */
  async #poll(run) {
    try {
      const cluster = await this.#query('cluster', { view: this.#route });
      if (run !== this.#run) return;
      this.#page ??= this.#createPage(cluster);
      this.#page.cluster = cluster;
      this.#page.moment = this.#backend.moment?.() ?? '';
      this.#bar.follow(cluster.last_command);
      if (this.#view) await this.#update();
      else this.open(this.#route);
    } catch (error) {
      if (run === this.#run) this.#showError(error);
    }
  }

  /**
   * @param {Cluster} cluster
   * @returns {Page}
   */
  #createPage(cluster) {
    const bar = this.#bar;
    return {
      cluster, canRewind: this.#backend.canRewind, moment: '', memory: {}, query: this.#query,
      go: (...route) => {
        this.open(route);
        this.#backend.onNavigate?.(route);
      },
      refresh: () => this.#update(),
      show: (action) => bar.show(withLoginNotice(this.#page?.cluster ?? cluster, action)),
      propose: (action) => bar.propose(withLoginNotice(this.#page?.cluster ?? cluster, action)),
      preview: (command) => bar.preview(command),
      submit: () => bar.submit(),
    };
  }

  /** Updates the view. An update that is requested during another one follows it. */
  async #update() {
    const view = this.#view;
    this.#isStale = this.#isUpdating;
    if (!view || this.#isUpdating) return;
    this.#renderSections();
    try {
      const waiting = view.update();
      this.#isUpdating = waiting !== undefined;
      await waiting;
      if (view === this.#view) this.#error.hidden = true;
    } catch (error) {
      if (view === this.#view) this.#showError(error);
    }
    if (view !== this.#view) return;
    this.#isUpdating = false;
    if (this.#isStale) await this.#update();
  }

  /** @param {unknown} error */
  #showError(error) {
    patch(this.#error, error instanceof Error ? error.message : String(error));
    this.#error.hidden = false;
  }

  #renderSections() {
    const page = /** @type {Page} */ (this.#page);
    const count = alerts(page).length;
    const [current] = VIEWS[this.#route[0]];
    /** @type {Record<string, boolean>} A service has a section only while it runs. */
    const isAbsent = { connectors: page.cluster.connect.length === 0, subjects: page.cluster.registry_port === null };
    patch(this.#sections, SECTIONS.map((section, index) => (section === current || !isAbsent[section]) && h('button', {
      title: index + 1, 'aria-current': current === section && 'page', onclick: () => page.go(section),
    }, t(`section-${section}`), section === 'overview' && count > 0 && h('span', { class: 'count', title: t('alerts', { count }) }, String(count)))));
  }

  /** The routes of the topics and groups whose name contains the search text, exact matches first. */
  #matches() {
    const { topics = [], groups = [] } = this.#page?.cluster ?? {};
    const text = this.#search.value;
    const routes = [...topics.map(({ name }) => ['topic', name]), ...groups.map(({ id }) => ['group', id])];
    return routes.filter(([, name]) => text && name.includes(text)).sort(([, a], [, b]) => a.length - b.length);
  }

  #suggest() {
    patch(this.#suggestions, this.#matches().slice(0, MAX_SUGGESTIONS).map(([, value]) => h('option', { value })));
  }

  #find() {
    const [route] = this.#matches();
    if (!route || this.#root.activeElement !== this.#search) return;
    this.#search.value = '';
    this.#page?.go(...route);
  }

  /** @param {KeyboardEvent} event */
  #onKey(event) {
    const { key, target } = event;
    const isTyping = target instanceof Element && target.matches('input:not([type=radio], [type=checkbox]), textarea, select');
    let isHandled = true;
    if (key === 'Enter' && (event.ctrlKey || event.metaKey)) {
      this.#bar.run();
    } else if (key === 'Escape') {
      isHandled = this.#bar.cancel() || Boolean(this.#view?.onKey?.(key)) || isTyping;
      if (isTyping && this.#root.activeElement === target) this.#main.focus();
    } else {
      if (event.ctrlKey || event.metaKey || event.altKey) return;
      event.stopPropagation(); // The lab would send the key to a terminal.
      isHandled = !isTyping && this.#backend.hasShortcuts() && this.#shortcut(key);
    }
    if (!isHandled) return;
    event.preventDefault();
    event.stopPropagation();
  }

  /** @param {string} key */
  #shortcut(key) {
    const section = SECTIONS[Number(key) - 1];
    if (section) this.#page?.go(section);
    else if (key === '/') this.#search.focus();
    else if (key === ':') this.#bar.edit();
    else return Boolean(this.#view?.onKey?.(key));
    return true;
  }
}
