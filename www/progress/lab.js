// The saved progress for the lab, which keeps a copy in memory; see `src/ui/src/dom/progress.rs`. Each function takes that copy as JSON.
import { parseExported } from './format.js';
import { mergeProgress } from './merge.js';
import { readProgress, replaceProgress, updateProgress } from './store.js';

/**
 * Adds what other tabs have saved in the meantime.
 * @param {string} copy
 */
const withSaved = (copy) => mergeProgress(JSON.parse(copy), readProgress());

export const labProgress = {
  load: () => JSON.stringify(readProgress()),

  /** @param {string} copy */
  merge: (copy) => JSON.stringify(withSaved(copy)),

  /** @param {string} copy */
  save: (copy) => replaceProgress(withSaved(copy)),

  /** @param {string} copy */
  exportFile: (copy) => JSON.stringify(withSaved(copy), null, 2),

  /**
   * @param {string} copy
   * @param {string} text
   * @returns {boolean} Whether the text is a progress file.
   */
  importFile(copy, text) {
    const imported = parseExported(text);
    if (!imported) return false;
    labProgress.save(copy);
    updateProgress((progress) => mergeProgress(progress, imported));
    return true;
  },
};
