// Starts an experiment's own page.
import { showFailure } from '../failure.js';
import { findAll } from '../shared/dom.js';
import { allowTranslation } from '../shared/translation.js';
import { ready } from './element.js';

allowTranslation(document);
ready.catch(() => showFailure('page', 'experiment.css could not be loaded'));
// An embedding page keeps its frame on the experiment.
if (parent !== window) for (const link of findAll('a')) link.setAttribute('target', '_blank');
