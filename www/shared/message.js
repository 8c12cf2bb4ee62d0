// The messages of the static pages and of search. Values are always inserted as text.
import { findAll } from './dom.js';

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
