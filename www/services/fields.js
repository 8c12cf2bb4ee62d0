// Splits the text of a value into its fields, and follows each field through a chain of transforms.

/** @typedef {[name: string, value: string]} Field */
/** @typedef {{ name: string, value: string, change?: 'name' | 'value' | 'removed' }} FollowedField */

/**
 * The fields of a JSON object, or of a `Struct` or `Map` as Java prints it. Any other value has none.
 * @param {string} text
 * @returns {Field[]}
 */
export function fieldsOf(text) {
  const java = /^(?:Struct)?\{(\w+=.*?)\}?$/s.exec(text);
  if (java) return java[1].split(/, ?(?=\w+=)/).map((pair) => [pair.slice(0, pair.indexOf('=')), pair.slice(pair.indexOf('=') + 1)]);
  if (!text.startsWith('{')) return [];
  try {
    return Object.entries(JSON.parse(text)).map(([name, value]) => [name, typeof value === 'string' ? value : JSON.stringify(value)]);
  } catch {
    return [];
  }
}

/**
 * Gives each field the column that it had one stage earlier, because a `Map` has no order. A renamed field keeps its column too.
 * @param {Field[]} fields
 * @param {(FollowedField | undefined)[] | undefined} before
 * @returns {(FollowedField | undefined)[]}
 */
export function follow(fields, before) {
  const known = before?.map((old) => (old?.change === 'removed' ? undefined : old));
  if (!known?.some(Boolean)) return fields.map(([name, value]) => ({ name, value }));
  const added = fields.filter(([name]) => known.every((old) => old?.name !== name));
  const columns = known.map((old) => {
    if (!old) return undefined;
    const kept = fields.find(([name]) => name === old.name);
    if (kept) return { name: old.name, value: kept[1], ...(kept[1] !== old.value && { change: /** @type {const} */ ('value') }) };
    const index = added.findIndex(([, value]) => value === old.value);
    if (index < 0) return { ...old, change: /** @type {const} */ ('removed') };
    return { name: added.splice(index, 1)[0][0], value: old.value, change: /** @type {const} */ ('name') };
  });
  return [...columns, ...added.map(([name, value]) => ({ name, value, change: /** @type {const} */ ('name') }))];
}
