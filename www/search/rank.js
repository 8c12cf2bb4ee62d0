// Ranks pages with MiniSearch. A page's score has two parts: its whole text, and the one heading that is most like the query.
import { IDENTIFIER, phrase, stem, words } from './language.js';
import { MiniSearch } from './libraries.js';

/**
 * What is searched of a page. Its names and questions are its headings.
 * @typedef {{ names: string[], questions?: string[], reference?: string[], description?: string, body?: string[], weight: number }} Text
 */

const FIELD_BOOSTS = { names: 2, questions: 1.5, reference: 1, description: 1, body: 1.5 };
/** Words that say little by themselves, but do in pairs such as "work queue". */
const WEAK_TERMS = new Set(words('after all best go good happen know like make need not one only out over same some take two up use work').map(stem));
/** What a weak term counts for, and two adjacent terms in addition to each of them. */
const MINOR_BOOST = 0.4;
/** What the best heading is worth. The best text is worth 1. */
const HEADING_WEIGHT = 0.8;
/** The bonus for a query that is a page's name or question, word for word. */
const EXACT_BONUS = { names: 2, questions: 1 };
/** Without MiniSearch's minimum score for each match (`d`), a passing mention in a long lesson counts for little. */
const BM25 = { k: 1.4, b: 0.5, d: 0 };

const isPair = (/** @type {string} */ token) => token.includes(' ');

/** @template {Text} Page */
export class Ranker {
  #pages;
  #language;
  #headings;
  #textIndex;
  #headingIndex;

  /**
   * @param {Page[]} pages
   * @param {import('./language.js').Language} language
   */
  constructor(pages, language) {
    this.#pages = pages;
    this.#language = language;
    this.#headings = pages.flatMap((page) => /** @type {const} */ (['names', 'questions']).flatMap((kind) => (
      (page[kind] ?? []).map((text) => ({ page, kind, text, exact: phrase(text), length: new Set(language.terms(text)).size }))
    )));
    const options = {
      // Pairs in the body would make the index several times larger.
      tokenize: (/** @type {string} */ text, field = '') => text.split('\n').flatMap((line) => this.#tokens(line, field !== 'body')),
      stringifyField: (/** @type {string | string[]} */ value) => [value].flat().join('\n'),
      searchOptions: {
        tokenize: (/** @type {string} */ query) => [...new Set(this.#tokens(query, true))],
        boostTerm: (/** @type {string} */ token) => (isPair(token) || WEAK_TERMS.has(token) ? MINOR_BOOST : 1),
        boost: FIELD_BOOSTS,
        bm25: BM25,
      },
    };
    this.#textIndex = new MiniSearch({ ...options, fields: Object.keys(FIELD_BOOSTS) });
    this.#textIndex.addAll(pages.map((page, id) => ({ ...page, id })));
    this.#headingIndex = new MiniSearch({ ...options, fields: ['text'] });
    this.#headingIndex.addAll(this.#headings.map(({ text }, id) => ({ id, text })));
  }

  /**
   * The pages that match, best first.
   * @param {string} query
   * @param {(page: Page) => number} [bonus] Is added to a page's score, even if the page does not match.
   */
  rank(query, bonus = () => 0) {
    const byText = relative(this.#textIndex.search(query).map((result) => [this.#pages[result.id], score(result)]));
    const byHeading = relative(this.#headingIndex.search(query).map((result) => {
      const { page, length } = this.#headings[result.id];
      return [page, score(result) * (1 + Math.min(1, matchedWords(result) / length))];
    }));
    const exact = phrase(query);
    const named = new Map(this.#headings.filter((heading) => heading.exact === exact).map(({ page, kind }) => [page, EXACT_BONUS[kind]]));
    return this.#pages
      .map((page) => {
        const sum = (byText.get(page) ?? 0) + HEADING_WEIGHT * (byHeading.get(page) ?? 0) + (named.get(page) ?? 0);
        return { page, score: page.weight * sum + bonus(page) };
      })
      .filter((ranked) => ranked.score > 0)
      .sort((a, b) => b.score - a.score);
  }

  /**
   * @param {string} text
   * @param {boolean} withPairs
   */
  #tokens(text, withPairs) {
    const terms = this.#language.terms(text);
    const pairs = withPairs ? terms.slice(1).map((term, at) => [terms[at], term].sort().join(' ')) : [];
    return [...terms, ...pairs, ...text.match(IDENTIFIER) ?? []];
  }
}

/** @param {{ queryTerms: string[] }} result */
const matchedWords = ({ queryTerms }) => queryTerms.filter((token) => !isPair(token)).length;

/**
 * MiniSearch multiplies a score by the number of matching tokens, which lets the common words of a sentence outweigh its subject.
 * @param {{ score: number, queryTerms: string[] }} result
 */
const score = (result) => (result.score / result.queryTerms.length) * Math.sqrt(matchedWords(result));

/**
 * The best score of each page, as a fraction of the best of all.
 * @template Page
 * @param {[Page, number][]} scores
 */
function relative(scores) {
  const ascending = scores.sort((a, b) => a[1] - b[1]);
  const best = ascending.at(-1)?.[1] || 1;
  return new Map(ascending.map(([page, value]) => [page, value / best]));
}
