// Builds, updates and finds elements. Strings always become text nodes, so nothing from the cluster is ever parsed as HTML.
import { ownChildrenOf, ownTextOf, settleTranslation } from './translation.js';

/**
 * @typedef {Node | string | false | null | undefined} Leaf
 * @typedef {Leaf | Leaf[] | (Leaf | Leaf[])[]} Child
 * @typedef {Record<string, string | number | boolean | undefined | ((event: any) => unknown)>} Attributes
 */

/** The handlers that `patch` carries over. */
const HANDLERS = ['onclick', 'onpointerenter', 'onpointerleave', 'onfocus', 'onblur', 'oninput', 'onkeydown'];

/**
 * @param {Child[]} children
 * @param {Node[]} [nodes]
 */
function toNodes(children, nodes = []) {
  for (const child of children) {
    if (Array.isArray(child)) toNodes(child, nodes);
    else if (child) nodes.push(typeof child === 'string' ? document.createTextNode(child) : child);
  }
  return nodes;
}

/**
 * @param {Element} node
 * @param {string} name
 * @param {string} value
 */
function setAttribute(node, name, value) {
  // The content security policy forbids the `style` attribute, but not the property.
  if (name === 'style') /** @type {HTMLElement} */ (node).style.cssText = value;
  else node.setAttribute(name, value);
}

/**
 * @template {Element} E
 * @param {E} node
 * @param {Attributes} attributes
 * @param {Child[]} children
 */
function fill(node, attributes, children) {
  for (const [name, value] of Object.entries(attributes)) {
    if (typeof value === 'function') Reflect.set(node, name, value);
    else if (value !== undefined && value !== false) setAttribute(node, name, value === true ? '' : String(value));
  }
  for (const child of toNodes(children)) node.appendChild(child);
  return node;
}

/**
 * Creates an HTML element. Attributes and children that are `false` or `undefined` are left out.
 * @template {keyof HTMLElementTagNameMap} K
 * @param {K} tag
 * @param {Attributes} [attributes]
 * @param {...Child} children
 */
export function h(tag, attributes = {}, ...children) {
  const node = document.createElement(tag);
  if (tag === 'code' || tag === 'pre') node.translate = false;
  return fill(node, attributes, children);
}

/**
 * A name or a record's content, which a browser's translator must leave as it is.
 * @param {string} text
 */
export const verbatim = (text) => text && h('bdi', { translate: 'no' }, text);

/**
 * A message with a name in it that is not translated.
 * @param {(name: string) => string} message
 * @param {string} name
 */
export function withName(message, name) {
  const [before, ...rest] = message('\0').split('\0');
  return h('bdi', { dir: 'ltr' }, before, rest.map((after) => [verbatim(name), after]));
}

/**
 * Creates an SVG element.
 * @param {string} tag
 * @param {Attributes} attributes
 * @param {...Child} children
 */
export const svg = (tag, attributes, ...children) =>
  fill(document.createElementNS('http://www.w3.org/2000/svg', tag), attributes, children);

/**
 * Makes an element's children equal to new ones. It reuses the existing nodes, so focus, selection, hover and translations survive a poll.
 * @param {Node} parent
 * @param {...Child} children
 */
export function patch(parent, ...children) {
  settleTranslation();
  patchChildren(parent, toNodes(children));
}

/**
 * @param {Node} parent
 * @param {Node[]} wanted
 */
function patchChildren(parent, wanted) {
  const present = ownChildrenOf(parent);
  for (const old of present.slice(wanted.length)) parent.removeChild(old);
  for (const [index, node] of wanted.entries()) {
    const old = present.at(index);
    if (!old) parent.appendChild(node);
    else if (old.nodeName !== node.nodeName) parent.replaceChild(node, old);
    else if (old instanceof Element && node instanceof Element) patchElement(old, node);
    else if (ownTextOf(old) !== node.nodeValue) old.nodeValue = node.nodeValue;
  }
}

/**
 * @param {Element} old
 * @param {Element} wanted
 */
function patchElement(old, wanted) {
  for (const name of old.getAttributeNames()) if (!wanted.hasAttribute(name)) old.removeAttribute(name);
  for (const name of wanted.getAttributeNames()) {
    const value = wanted.getAttribute(name) ?? '';
    if (old.getAttribute(name) !== value) setAttribute(old, name, value);
  }
  if (old.nodeName === 'BUTTON' || old.nodeName === 'INPUT') for (const name of HANDLERS) Reflect.set(old, name, Reflect.get(wanted, name));
  const children = [];
  for (let child = wanted.firstChild; child; child = child.nextSibling) children.push(child);
  patchChildren(old, children);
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
