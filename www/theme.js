// Applies the chosen theme. A blocking classic script, so that the first paint already has the right colours.
document.documentElement.setAttribute('data-scripts', '');
try {
  const theme = new URLSearchParams(location.search).get('theme') ?? localStorage.getItem('ottla-theme');
  if (theme === 'light' || theme === 'dark') document.documentElement.dataset.theme = theme;
} catch {
  // Without local storage, the page follows the system's theme.
}
