// Builds elements and messages for the static pages and for search. Values are always inserted as text.

/**
 * Creates an element.
 * @param {string} tag
 * @param {Record<string, string>} attributes
 * @param {...(Node | string)} children
 * @returns {HTMLElement}
 */
export function element(tag, attributes, ...children) {
  const node = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) node.setAttribute(name, value);
  node.append(...children);
  return node;
}

/**
 * The first element that matches a selector which the page's template guarantees.
 * @param {string} selector
 * @param {ParentNode} [parent]
 * @returns {HTMLElement}
 */
export function find(selector, parent = document) {
  const node = parent.querySelector(selector);
  if (!(node instanceof HTMLElement)) throw new Error(`The page has no ${selector}`);
  return node;
}

/**
 * All elements that match a selector.
 * @param {string} selector
 * @param {ParentNode} [parent]
 * @returns {HTMLElement[]}
 */
export const findAll = (selector, parent = document) => [...parent.querySelectorAll(selector)]
  .filter((node) => node instanceof HTMLElement);

/** The messages of all `<template data-messages>` elements, by id. Their sources are in `messages/en/pages`. */
const MESSAGES = new Map(findAll('template[data-messages]')
  .flatMap((template) => [.../** @type {HTMLTemplateElement} */ (template).content.children])
  .map((source) => [source.id, source]));

/**
 * A message with each `{name}` replaced by its value. If `count` is 1, the message `ID-one` is preferred.
 * @param {string} id
 * @param {Record<string, string | number>} [values]
 * @returns {DocumentFragment}
 */
export function message(id, values = {}) {
  const source = (values.count === 1 && MESSAGES.get(`${id}-one`)) || MESSAGES.get(id);
  if (!source) throw new Error(`The page has no message ${id}`);
  const fragment = new DocumentFragment();
  fragment.append(...source.cloneNode(true).childNodes);
  const texts = document.createTreeWalker(fragment, NodeFilter.SHOW_TEXT);
  for (let text = texts.nextNode(); text; text = texts.nextNode()) {
    text.nodeValue = (text.nodeValue ?? '').replace(/\{(\w+)\}/g, (_, name) => String(values[name]));
  }
  return fragment;
}

/**
 * This site's name for a local storage key; see `storage.js`.
 * @param {string} key
 */
export const storageKey = (key) => key + (Reflect.get(globalThis, 'ottlaStorageSuffix') ?? '');

/**
 * A JSON value from this site's local storage, or `undefined` if it is missing or unreadable.
 * @param {string} key
 * @returns {any}
 */
export function stored(key) {
  try {
    return JSON.parse(localStorage.getItem(storageKey(key)) ?? '') ?? undefined;
  } catch {
    return undefined;
  }
}
