// Downloads a source file, together with the files that it needs to run on a real machine.
import { confirmDownload } from '../passwords/warning.js';
import { save, zip } from '../zip.js';

/** @typedef {import('../zip.js').Entry} Entry */

/** The stand-ins for the lab's own modules. */
const STAND_INS = {
  ledger: new URL('../python/ledger.py', import.meta.url),
  search: new URL('../python/search.py', import.meta.url),
};

/**
 * Downloads a file. A Python file that imports a lab module or names a data file becomes a ZIP archive with those.
 * @param {string} path
 * @param {string} text
 * @param {Entry[]} dataFiles The lesson's files that are not programs.
 */
export async function download(path, text, dataFiles) {
  const name = path.split('/').at(-1) ?? path;
  const imports = (/** @type {string} */ module) => new RegExp(`^[ \\t]*(from\\s+${module}\\s|import\\b[\\w ,]*\\b${module}\\b)`, 'm').test(text);
  const modules = Object.entries(STAND_INS).filter(([module]) => name !== `${module}.py` && imports(module));
  const standIns = await Promise.all(modules.map(async ([module, url]) => {
    const response = await fetch(url);
    if (!response.ok) throw new Error(`${url}: ${response.status}`);
    return /** @type {Entry} */ ([`${module}.py`, await response.text()]);
  }));
  const needed = name.endsWith('.py') ? [...standIns, ...dataFiles.filter(([other]) => text.includes(other))] : [];
  const [file, parts] = needed.length > 0 ? [name.replace(/\.py$/, '.zip'), zip([[name, text], ...needed])] : [name, [text]];
  if (await confirmDownload(file, new Blob(parts))) save(file, parts);
}
