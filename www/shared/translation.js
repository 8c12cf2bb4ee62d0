// Lets the page change text that a browser's translator has rewritten.
//
// A translator replaces, merges and reorders an element's children, while Yew still holds the nodes that it created. So each of
// those nodes is put back, without its text. When the page next changes the element, its own content replaces the whole
// translation, and the translator translates the new sentence.

/** @type {MutationObserverInit} */
const OBSERVED = { subtree: true, childList: true, characterData: true, characterDataOldValue: true };

/** @type {WeakMap<Node, Node[]>} The page's own children of each translated element, in the page's order. */
const ownChildren = new WeakMap();
/** @type {WeakMap<Node, string>} The page's own text of those children. */
const ownTexts = new WeakMap();
/** @type {WeakMap<Node, Text>} An empty node in each translated element. The page does not know it, so only a translator removes it alone. */
const sentinels = new WeakMap();
/** @type {MutationObserver | undefined} */
let observer;

/**
 * Observes a document or a shadow root whose content the page updates.
 * @param {Document | ShadowRoot} root
 */
export function allowTranslation(root) {
  observer ??= new MutationObserver(handle);
  observer.observe(root, OBSERVED);
}

/** Handles the changes that the observer has not reported yet. Call it before `ownChildrenOf` and `ownTextOf`. */
export function settleTranslation() {
  handle(observer?.takeRecords() ?? []);
}

/**
 * An element's children as the page wrote them.
 * @param {Node} parent
 */
export const ownChildrenOf = (parent) => [...ownChildren.get(parent) ?? parent.childNodes];

/**
 * A node's text as the page wrote it.
 * @param {Node} node
 * @returns {string}
 */
export function ownTextOf(node) {
  if (node instanceof Text) return ownTexts.get(node) ?? node.data;
  return ownChildrenOf(node).map(ownTextOf).join('');
}

/** @param {MutationRecord[]} records The changes of one task, so either the translator or the page made all of them. */
function handle(records) {
  if (isTranslation(records)) keepOwnNodes(records);
  else dropStaleTranslations(records);
  // The changes that were just made here need no handling.
  observer?.takeRecords();
}

/**
 * Whether there is a change that the page never makes. Chrome and Edge insert `font` elements, and Firefox edits detached text.
 * @param {MutationRecord[]} records
 */
function isTranslation(records) {
  const detached = new Set();
  const isForeign = (/** @type {MutationRecord} */ record, /** @type {number} */ index) => {
    const { type, target, addedNodes, removedNodes } = record;
    if (type === 'characterData') return detached.has(target) || isMerge(record, records[index + 1]);
    for (const node of removedNodes) detached.add(node);
    for (const node of addedNodes) {
      if (isFont(node)) return true;
      detached.delete(node);
    }
    return removesTranslation(record) || (removedNodes.length === 1 && removedNodes[0] === sentinels.get(target));
  };
  return records.some((record, index) => isForeign(record, index) && record.target.isConnected && !isInEditor(record.target));
}

/**
 * Whether the translator has removed one of its own elements, as for "Show original".
 * @param {MutationRecord} record
 */
const removesTranslation = ({ target, removedNodes }) => ownChildren.has(target) && removedNodes.length === 1 && isFont(removedNodes[0]);

/** @param {Node} node */
const isFont = (node) => node.nodeName === 'FONT';

/**
 * Typing can look like a translation, and the editor repairs its own content.
 * @param {Node} node
 */
const isInEditor = (node) => Boolean((node instanceof Element ? node : node.parentElement)?.closest('[contenteditable]'));

/**
 * Whether a text node has absorbed the one after it, as in `normalize()`.
 * @param {MutationRecord} edit
 * @param {MutationRecord | undefined} next
 */
function isMerge({ target, oldValue }, next) {
  const absorbed = next?.previousSibling === target && next.removedNodes[0]?.nodeValue;
  return Boolean(absorbed && target.nodeValue?.startsWith(oldValue + absorbed));
}

/**
 * The children that each changed element had before these changes.
 * @param {MutationRecord[]} records
 */
function childrenBefore(records) {
  /** @type {Map<Node, Node[]>} */
  const before = new Map();
  for (const { type, target, addedNodes, removedNodes, previousSibling } of [...records].reverse()) {
    const parent = type === 'childList' ? target : target.parentNode;
    if (!parent) continue;
    const children = before.get(parent) ?? [...parent.childNodes];
    const start = previousSibling ? children.indexOf(previousSibling) + 1 : 0;
    children.splice(start, addedNodes.length, ...removedNodes);
    before.set(parent, children);
  }
  return before;
}

/** @param {MutationRecord[]} records Changes by the translator. */
function keepOwnNodes(records) {
  const textsBefore = new Map([...records].reverse().map(({ target, oldValue }) => [target, oldValue]));
  for (const [parent, children] of childrenBefore(records)) {
    if (isFont(parent) || isInEditor(parent)) continue;
    if (children.some(isFont) && ![...parent.childNodes].some(isFont)) {
      restore(parent);
      continue;
    }
    if (!ownChildren.has(parent)) {
      // The page may also update an element while it is outside the document.
      observer?.observe(parent, OBSERVED);
      ownChildren.set(parent, children);
      for (const child of children) {
        if (child instanceof Text) ownTexts.set(child, textsBefore.get(child) ?? child.data);
      }
    }
    for (const child of ownChildrenOf(parent)) putBack(parent, child);
    sentinels.set(parent, parent.appendChild(sentinels.get(parent) ?? new Text()));
  }
}

/**
 * Makes a node a child of its parent again, so that Yew can remove it or insert before it.
 * @param {Node} parent
 * @param {Node} node
 */
function putBack(parent, node) {
  // Splitting the translation around the node keeps the order of the words.
  while (node.parentElement && isFont(node.parentElement) && parent.contains(node)) {
    const font = node.parentElement;
    const rest = font.cloneNode();
    while (node.nextSibling) rest.appendChild(node.nextSibling);
    font.after(node, rest);
  }
  if (node.parentNode === parent) return;
  if (node instanceof Text) node.data = '';
  parent.appendChild(node);
}

/** @param {MutationRecord[]} records Changes by the page. */
function dropStaleTranslations(records) {
  /** @type {Set<Node>} */
  const changed = new Set();
  for (const record of records) {
    const parent = record.type === 'childList' ? record.target : record.target.parentNode;
    const children = parent && ownChildren.get(parent);
    if (!parent || !children) continue;
    changed.add(parent);
    if (record.type === 'childList') ownChildren.set(parent, withChange(children, record));
    else ownTexts.delete(record.target);
  }
  for (const parent of changed) restore(parent);
}

/**
 * The page's own children after it has added or removed some.
 * @param {Node[]} children
 * @param {MutationRecord} record
 */
function withChange(children, { addedNodes, removedNodes, nextSibling }) {
  const added = [...addedNodes];
  const leaving = new Set([...removedNodes, ...added]);
  // A replacement takes the place of what it replaces, whose neighbour may be the translator's.
  const place = children.indexOf(removedNodes[0] ?? nextSibling);
  const changed = children.flatMap((child, index) => [...index === place ? added : [], ...leaving.has(child) ? [] : [child]]);
  return place < 0 ? [...changed, ...added] : changed;
}

/**
 * Replaces an element's translation with the page's own content. Moving an element takes its focus, so only misplaced ones move.
 * @param {Node} parent
 */
function restore(parent) {
  const children = new Set(ownChildrenOf(parent));
  ownChildren.delete(parent);
  sentinels.delete(parent);
  for (const node of [...parent.childNodes]) {
    if (node instanceof Text || !children.has(node)) node.remove();
  }
  let next = parent.firstChild;
  for (const child of children) {
    if (child instanceof Text) child.data = ownTextOf(child);
    ownTexts.delete(child);
    if (child === next) next = child.nextSibling;
    else parent.insertBefore(child, next);
  }
}
