// Searches the manual. It has an index of its own, so that its text does not change the ranking of the course.
import { IDENTIFIER } from './language.js';
import { MiniSearch } from './libraries.js';

/** @import { Hit, ManualPage } from './pages.js' */

/** @param {ManualPage[]} pages */
export const textsOf = (pages) => pages.flatMap(({ sections }) => sections).flatMap(({ heading, passages }) => [heading, ...passages]);

export class ManualSearch {
  #pages;
  #language;
  #sections;
  #index;

  /**
   * @param {ManualPage[]} pages
   * @param {import('./language.js').Language} language
   */
  constructor(pages, language) {
    this.#pages = pages;
    this.#language = language;
    this.#sections = pages.flatMap((page) => page.sections.map(({ heading, anchor, passages }, at) => ({
      page, heading, passages, title: at ? `${page.title} › ${heading}` : page.title, route: at ? `${page.address}#${anchor}` : page.address,
    })));
    this.#index = new MiniSearch({
      fields: ['heading', 'title', 'passages'],
      tokenize: (/** @type {string} */ text) => this.#tokens(text),
      searchOptions: { combineWith: 'AND', boost: { heading: 3, title: 2 } },
    });
    this.#index.addAll(this.#sections.map((section, id) => ({ ...section, id })));
  }

  /**
   * The pages whose files a text names, as in "see docs/python.md".
   * @param {string} text
   * @returns {Hit[]}
   */
  pointedTo(text) {
    return this.#pages.filter(({ source }) => text.includes(source)).map(({ address, title, description }) => ({ route: address, title, text: description }));
  }

  /**
   * The best section of each page that has all words of the query, and whether the first has them all in its title.
   * @param {string} query
   * @param {number} limit
   * @returns {{ hits: Hit[], matchesTitle: boolean }}
   */
  find(query, limit) {
    const wanted = new Set(this.#tokens(query));
    const matches = (/** @type {string} */ text) => new Set(this.#tokens(text).filter((token) => wanted.has(token))).size;
    const ranked = this.#index.search(query).map(({ id }) => this.#sections[id]);
    const best = ranked.filter((section) => section === ranked.find(({ page }) => page === section.page)).slice(0, limit);
    const hits = best.map(({ route, title, passages }) => {
      const counts = passages.map((passage) => matches(`${title} ${passage}`));
      return { route, title, text: passages[counts.indexOf(Math.max(...counts))] };
    });
    return { hits, matchesTitle: hits.length > 0 && matches(hits[0].title) === wanted.size };
  }

  /** @param {string} text */
  #tokens(text) {
    return [...this.#language.terms(text), ...text.toLowerCase().match(IDENTIFIER) ?? []];
  }
}
