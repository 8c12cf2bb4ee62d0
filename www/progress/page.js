// The start and the storage notice of the progress page, the review page and the list of challenges.
import { find } from '../shared/dom.js';
import { message } from '../shared/message.js';
import { storageSuffix } from '../storage.js';
import { storageProblem, watchProgress } from './store.js';

export function showStorageProblem() {
  const problem = storageProblem();
  find('#storage-notice').replaceChildren(...problem ? [message(`storage-${problem}`)] : []);
}

/** Claims this site's storage keys, because these pages may write before the lab was ever opened. */
export async function openStorage() {
  Object.assign(globalThis, { ottlaStorageSuffix: await storageSuffix() });
  showStorageProblem();
  watchProgress(showStorageProblem);
}
