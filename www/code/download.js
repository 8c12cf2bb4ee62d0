// Downloads a source file, together with the files that it needs to run on a real machine.
import { confirmDownload } from '../passwords/warning.js';
import { save, zip } from '../zip.js';

/** @typedef {import('../zip.js').Entry} Entry */

/** The stand-ins for the lab's own modules. */
const STAND_INS = {
  ledger: new URL('../python/ledger.py', import.meta.url),
  search: new URL('../python/search.py', import.meta.url),
};
const JAVA_STAND_INS = {
  'Ledger.java': new URL('./java/Ledger.java', import.meta.url),
  'Search.java': new URL('./java/Search.java', import.meta.url),
  'JsonLines.java': new URL('./java/JsonLines.java', import.meta.url),
};
const POM = new URL('./java/pom.xml', import.meta.url);
const JAVA_SOURCES = 'src/main/java/';

/**
 * Downloads a file. A Python file that imports a lab module or names a data file becomes a ZIP archive with those, and a Java file
 * becomes a Maven project.
 * @param {string} path
 * @param {string} text
 * @param {Entry[]} dataFiles The lesson's files that are not programs.
 */
export async function download(path, text, dataFiles) {
  const name = path.split('/').at(-1) ?? path;
  const project = name.endsWith('.py') ? pythonProject : name.endsWith('.java') ? mavenProject : undefined;
  const entries = project ? [...await project(name, text), ...dataFiles.filter(([other]) => text.includes(other))] : [];
  const [file, parts] = entries.length > 1 ? [name.replace(/\.\w+$/, '.zip'), zip(entries)] : [name, [text]];
  if (await confirmDownload(file, new Blob(parts))) save(file, parts);
}

/**
 * @param {string} name
 * @param {string} text
 * @returns {Promise<Entry[]>}
 */
async function pythonProject(name, text) {
  const imports = (/** @type {string} */ module) => new RegExp(`^[ \\t]*(from\\s+${module}\\s|import\\b[\\w ,]*\\b${module}\\b)`, 'm').test(text);
  const modules = Object.entries(STAND_INS).filter(([module]) => name !== `${module}.py` && imports(module));
  return [[name, text], ...await Promise.all(modules.map(([module, url]) => fetchEntry(`${module}.py`, url)))];
}

/**
 * @param {string} name
 * @param {string} text
 * @returns {Promise<Entry[]>}
 */
async function mavenProject(name, text) {
  const standIns = /\b(Ledger|Search)\./.test(text) ? Object.entries(JAVA_STAND_INS).filter(([file]) => file !== name) : [];
  const others = [fetchEntry('pom.xml', POM), ...standIns.map(([file, url]) => fetchEntry(JAVA_SOURCES + file, url))];
  return [[JAVA_SOURCES + name, text], ...await Promise.all(others)];
}

/**
 * @param {string} name
 * @param {URL} url
 * @returns {Promise<Entry>}
 */
async function fetchEntry(name, url) {
  const response = await fetch(url);
  if (!response.ok) throw new Error(`${url}: ${response.status}`);
  return [name, await response.text()];
}
