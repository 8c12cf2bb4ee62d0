// Finds and ranks the entries of the search index. It uses no browser API, so tests run it directly.
import { field, match, words } from './text.js';

/**
 * The index, as `src/pages/src/search.rs` writes it.
 * @typedef {{ lessons: Lesson[], terms: Term[], tools: Tool[], metrics: Metric[], errors: KnownError[] }} Index
 * @typedef {{ id: string, title: string, chapter: string, minutes: number, description: string, settings: string[],
 *   commands: string[], passages: string[] }} Lesson
 * @typedef {{ name: string, also: string[], says: string, lesson: string, anchor: string }} Term
 * @typedef {{ name: string, says: string }} Tool
 * @typedef {{ name: string, also: string[], says: string }} Metric
 * @typedef {{ name: string, title: string | null, also: string[], code?: number, retriable: boolean, says: string, fix: string,
 *   lessons: string[], link?: string, sample: string, anchor: string }} KnownError
 */

/**
 * @typedef {import('./text.js').Field} Field
 * @typedef {{ route: string, title: string, label?: string, text?: string, sample?: string, lesson?: Lesson,
 *   foundIn?: Lesson }} Hit `label` is the ID of a message that is shown instead of the title.
 * @typedef {{ kind: 'reproductions' | 'index' | 'related' | 'lessons' | 'terms' | 'settings' | 'tools' | 'metrics' | 'errors',
 *   hits: Hit[] }} Group
 * @typedef {{ answer?: Term | KnownError, groups: Group[] }} Results
 */

const MAX_LESSONS = 6;
const MAX_OTHERS = 3;
/** What a match in each part of a lesson is worth. `term` is for the lesson that the glossary names for the query. */
const WEIGHTS = { title: 40, term: 50, reference: 12, description: 10, body: 5 };
/** What single words are worth, compared with the whole phrase. */
const WORD_WEIGHT = 0.3;
/** The factor for a lesson that the glossary names for one of the query's words. */
const WORD_TERM_FACTOR = 1.5;
const STOP_WORDS = new Set(words('a an and apache are can do does for how i in is it kafka my of or the to vs what when why with'));

/** @param {{ name: string, also?: string[] }} entry */
const forms = ({ name, also = [] }) => [name, ...also];

/**
 * The entries with a positive score, best first. Equal scores keep the order of the index.
 * @template T
 * @param {T[]} entries
 * @param {(entry: T) => number} score
 */
const best = (entries, score) => entries
  .map((entry) => ({ entry, score: score(entry) }))
  .filter((scored) => scored.score > 0)
  .sort((a, b) => b.score - a.score)
  .map(({ entry }) => entry);

/**
 * How well a phrase matches a name. The more of the name it covers, the better.
 * @param {Field} name
 * @param {Field} phrase
 */
function matchName(name, phrase) {
  const bonus = phrase.stems.length / name.stems.length + (name.stems.startsWith(phrase.stems) ? 0.25 : 0);
  return Math.min(1, match(name, phrase)) * (1 + bonus);
}

/**
 * Scores a query as a phrase, plus its words one by one if all of them match.
 * @param {string} query
 * @param {(phrase: Field) => number} score
 */
function scoreQuery(query, score) {
  const scores = words(query).filter((word) => !STOP_WORDS.has(word)).map((word) => score(field(word)));
  const mean = scores.length > 0 && scores.every(Boolean) ? scores.reduce((a, b) => a + b) / scores.length : 0;
  return score(field(query)) + WORD_WEIGHT * mean;
}

export class Search {
  #index;
  #lessons;

  /** @param {Index} index */
  constructor(index) {
    this.#index = index;
    this.#lessons = index.lessons.map((lesson) => ({
      lesson,
      title: field(lesson.title),
      reference: field([...lesson.settings, ...lesson.commands].join(' ')),
      description: field(lesson.description),
      body: field(lesson.passages.join(' ')),
    }));
  }

  /**
   * @param {string} query
   * @returns {Results}
   */
  find(query) {
    if (words(query).length === 0) return { groups: [] };
    const error = this.#errorIn(query);
    const results = error ? this.#explain(error) : this.#lookUp(query);
    return { ...results, groups: results.groups.filter(({ hits }) => hits.length > 0) };
  }

  /**
   * The error that a query names, also within a pasted log line. The longest name is the most specific one.
   * @param {string} query
   */
  #errorIn(query) {
    const text = field(query).words;
    const length = (/** @type {string} */ form) => (text.includes(field(form).words) ? form.length : 0);
    return best(this.#index.errors, (error) => Math.max(...forms(error).map(length)))[0];
  }

  /**
   * @param {KnownError} error
   * @returns {Results}
   */
  #explain(error) {
    const reproductions = error.lessons.flatMap((id) => this.#lesson(id) ?? []).map((lesson) => lessonHit(lesson, ''));
    if (error.link) reproductions.push({ route: `#/run/${error.link}`, title: error.name, label: 'search-run' });
    if (reproductions[0]) reproductions[0].sample = error.sample;
    // Related lessons cover the error itself or the settings that its explanation names.
    const topics = [...forms(error), ...error.says.match(/`.*?`/g) ?? []].map(field);
    const others = this.#lessons.filter(({ lesson }) => !error.lessons.includes(lesson.id));
    const related = best(others, ({ body }) => topics.reduce((sum, topic) => sum + match(body, topic), 0));
    const hits = related.slice(0, MAX_OTHERS).map(({ lesson }) => lessonHit(lesson, ''));
    const entry = { route: `#/errors/${error.anchor}`, title: error.name, label: 'search-index-entry' };
    return {
      answer: error,
      groups: [{ kind: 'reproductions', hits: reproductions }, { kind: 'index', hits: [entry] }, { kind: 'related', hits }],
    };
  }

  /**
   * @param {string} query
   * @returns {Results}
   */
  #lookUp(query) {
    const { terms, tools, metrics, errors, lessons } = this.#index;
    // Of `linger.ms=5`, the setting's name is what lessons have in common.
    const subject = /^\s*([\w.]+)\s*=/.exec(query)?.[1] ?? query;
    const term = this.#termNamed(subject);
    /**
     * @template {{ name: string, also?: string[], says?: string }} T
     * @param {T[]} entries
     */
    const matching = (entries) => best(entries, (entry) => scoreQuery(subject.replace(/\.sh\b/, ''), (phrase) => (
      Math.max(...forms(entry).map((form) => matchName(field(form), phrase))) + match(field(entry.says ?? ''), phrase) / 10
    ))).slice(0, MAX_OTHERS);
    const settings = [...new Set(lessons.flatMap((lesson) => lesson.settings))].map((name) => ({ name }));
    const ranked = this.#rankLessons(subject, term);
    /** @type {Group[]} */
    const groups = [
      { kind: 'lessons', hits: ranked.slice(0, MAX_LESSONS).map((lesson) => lessonHit(lesson, subject)) },
      { kind: 'settings', hits: matching(settings).map(({ name }) => referenceHit(name, this.#rankLessons(name)[0])) },
      { kind: 'terms', hits: matching(terms).map(({ name, anchor, says }) => ({ route: `#/glossary/${anchor}`, title: name, text: says })) },
      { kind: 'errors', hits: matching(errors).map(({ name, title, anchor, says }) => ({ route: `#/errors/${anchor}`, title: title ?? name, text: says })) },
    ];
    // A metric's exact name shows its meaning first.
    const named = metrics.filter((metric) => forms(metric).includes(query.trim()));
    const metricHits = (named.length > 0 ? named : matching(metrics)).map((metric) => this.#metricHit(metric));
    groups.splice(named.length > 0 ? 0 : groups.length, 0, { kind: 'metrics', hits: metricHits });
    // A tool's name leads to its reference page first, unless a lesson has the same name.
    const command = subject.trim().toLowerCase().split(/\s/)[0]?.replace(/^.*\/|\.sh$/g, '');
    const tool = tools.find(({ name }) => name === command);
    const hits = (tool ? [tool] : matching(tools)).map(({ name, says }) => ({ route: `#/tool/${name}`, title: name, text: says }));
    groups.splice(tool && ranked[0]?.title !== tool.name ? 0 : groups.length, 0, { kind: 'tools', hits });
    return { answer: term, groups };
  }

  /**
   * The glossary term that a query names, also in a question such as "what is a tombstone".
   * @param {string} query
   */
  #termNamed(query) {
    const keywords = words(query).filter((word) => !STOP_WORDS.has(word)).join(' ');
    const phrases = [field(query), field(keywords)];
    const likeness = (/** @type {Field} */ form) => Math.max(...phrases.map((phrase) => (
      Number(form.words === phrase.words) + Number(form.stems === phrase.stems)
    )));
    return best(this.#index.terms, (term) => Math.max(...forms(term).map(field).map(likeness)))[0];
  }

  /**
   * @param {string} query
   * @param {Term} [term]
   */
  #rankLessons(query, term) {
    const explaining = term ? [] : words(query).map((word) => this.#termNamed(word)?.lesson);
    return best(this.#lessons, ({ lesson, title, reference, description, body }) => {
      const score = scoreQuery(query, (phrase) => (
        WEIGHTS.title * matchName(title, phrase) + WEIGHTS.reference * Math.min(1, match(reference, phrase))
        + WEIGHTS.description * match(description, phrase) + WEIGHTS.body * match(body, phrase)
      ));
      return score * (explaining.includes(lesson.id) ? WORD_TERM_FACTOR : 1) + (lesson.id === term?.lesson ? WEIGHTS.term : 0);
    }).map(({ lesson }) => lesson);
  }

  /**
   * A metric leads to the first lesson that names it, or else to the lesson on monitoring.
   * @param {Metric} metric
   */
  #metricHit({ name, says }) {
    const lesson = this.#index.lessons.find(({ passages }) => passages.some((passage) => passage.includes(name)));
    return referenceHit(name, lesson ?? this.#lesson('monitoring'), says);
  }

  /** @param {string | undefined} id */
  #lesson(id) {
    return this.#index.lessons.find((lesson) => lesson.id === id);
  }
}

/**
 * A lesson with its description, or with the passage that matches if its title and description do not.
 * @param {Lesson} lesson
 * @param {string} query
 * @returns {Hit}
 */
function lessonHit(lesson, query) {
  const score = (/** @type {string} */ text) => scoreQuery(query, (phrase) => match(field(text), phrase));
  const isEvident = query === '' || score(`${lesson.title} ${lesson.description}`) > 0;
  const text = isEvident ? lesson.description : best(lesson.passages, score)[0] ?? lesson.description;
  return { route: `#/lesson/${lesson.id}`, title: lesson.title, text, lesson };
}

/**
 * A setting or a metric, which leads to the lesson about it.
 * @param {string} title
 * @param {Lesson | undefined} lesson
 * @param {string} [text]
 * @returns {Hit}
 */
const referenceHit = (title, lesson, text) => ({ route: `#/lesson/${lesson?.id}`, title, text, foundIn: lesson });
