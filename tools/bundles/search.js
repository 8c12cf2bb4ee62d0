// The libraries that search uses. `build.mjs` bundles them into `www/search/libraries.js`.
export { default as MiniSearch } from 'minisearch';
export { stemmer } from 'stemmer';
