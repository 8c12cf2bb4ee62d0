// The types of the bundle `codemirror.js`.
export * from '../../tools/bundles/codemirror.js';
