// Shows the progress of the Python interpreter's download, or why it has not arrived.
import { DownloadIndicator } from '../download-indicator.js';

const indicator = new DownloadIndicator('python', {
  loading: 'Downloading Python…',
  building: 'Python is still being built. Your program starts when cargo xtask serve has finished it.',
  failed: 'Ottla could not download Python, and keeps trying. Python programs wait for it. Check your connection, or reload the page.',
});

/** @param {import('./python.js').Status} status */
export function showPythonStatus(status) {
  if (status.state === 'ready') {
    indicator.hide();
    // The worker's downloads are invisible to `www/offline.js`.
    navigator.serviceWorker?.ready.then(({ active }) => active?.postMessage({ used: status.url }));
  } else {
    indicator.show(status.state, status.state === 'loading' ? status.fraction : undefined);
  }
}
