// The types of the bundle `libraries.js`.
export * from '../../tools/bundles/search.js';
