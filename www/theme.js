// Applies the chosen theme. A blocking classic script, so that the first paint already has the right colours.
document.documentElement.setAttribute('data-scripts', '');
{
  let theme = new URLSearchParams(location.search).get('theme');
  try {
    // The storage suffix that `www/storage.js` has recorded for this site. That module is asynchronous, and static pages do not load it.
    const site = new URL('./', /** @type {HTMLScriptElement} */ (document.currentScript).src).pathname;
    const isOwner = (localStorage.getItem('ottla-owner') ?? site) === site && localStorage.getItem(`ottla-owner@${site}`) === null;
    const suffix = isOwner ? '' : `@${site}`;
    Object.assign(globalThis, { ottlaStorageSuffix: suffix });
    theme = theme ?? localStorage.getItem(`ottla-theme${suffix}`);
  } catch {
    // Browsers often block local storage in an embedded lab. The URL or the system then decides the theme.
  }
  if (theme === 'light' || theme === 'dark') document.documentElement.dataset.theme = theme;
}
