// Finds the branches of a sample's Java that its properties select. It relies on the samples' indentation.

/** @typedef {'taken' | 'skipped' | undefined} Branch */

/**
 * The property that each local variable holds.
 * @param {string[]} lines
 */
export const settingVariables = (lines) => new Map([...lines.join('\n').matchAll(/var (\w+) = settings\.\w+\("([\w.]+)"/g)].map(([, name, property]) => [name, property]));

/**
 * The branch of each line, which is `undefined` unless a known property decides whether the line runs.
 * @param {string[]} lines
 * @param {Map<string, string>} properties
 * @returns {Branch[]}
 */
export function branches(lines, properties) {
  const variables = settingVariables(lines);
  const valueOf = (/** @type {string | undefined} */ name) => properties.get(variables.get(name ?? '') ?? '');
  const condition = (/** @type {string} */ line) => {
    const [, flag, name, wanted = 'true'] = /(?:if \(|= )(?:settings\.flag\("(.+?)"\)|(\w+)\.equals\("(\w+)"\))(?:\) \{)?$/.exec(line) ?? [];
    const value = flag ? properties.get(flag) : valueOf(name);
    return value === undefined ? undefined : value === wanted;
  };
  /** @type {{ indent: number, holds?: boolean, isTaken?: boolean, subject?: string, hasMatch?: boolean }[]} The enclosing lines. */
  let open = [];
  return lines.map((line) => {
    const [indent, text] = [line.search(/\S/), line.trim()];
    if (indent < 0) return undefined;
    const sibling = open.find((other) => other.indent === indent);
    open = open.filter((other) => other.indent < indent);
    const [parent, holds] = [open.at(-1), condition(text)];
    let isTaken = text.startsWith('if') ? holds : undefined;
    if (text === '} else {' && sibling?.holds !== undefined) isTaken = !sibling.holds;
    if (/^[?:]/.test(text) && parent?.holds !== undefined) isTaken = parent.holds === text.startsWith('?');
    if (parent?.subject !== undefined) {
      isTaken = text.startsWith('default') ? !parent.hasMatch : text.startsWith(`case "${parent.subject}"`);
      parent.hasMatch ||= isTaken;
    }
    open.push({ indent, holds, isTaken, subject: valueOf(/switch \((\w+)\)/.exec(text)?.[1]) });
    if (open.some((other) => other.isTaken === false)) return 'skipped';
    return open.some((other) => other.isTaken) ? 'taken' : undefined;
  });
}
