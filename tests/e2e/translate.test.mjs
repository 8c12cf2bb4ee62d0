// Formatting of the compiled messages of the console and the Code view. It needs no browser.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { translator } from '../../www/translate.js';

const selector = (language) => [{ name: 'n', language, variants: [['0', ['none']], ['one', ['one']], ['few', ['few']]], fallback: [{ name: 'n' }] }];

test('a selector matches a value or its plural category, in the language of its message', () => {
  const t = translator('pl', { translated: selector('pl'), english: selector('en') });
  assert.deepEqual([0, 1, 3, 5].map((n) => t('translated', { n })), ['none', 'one', 'few', '5']);
  assert.equal(t('english', { n: 3 }), '3');
});

test('numbers are formatted for the language, and strings are unchanged', () => {
  const messages = { at: [{ name: 'count' }, ' at ', { name: 'offset' }] };
  const values = { count: 12345.67, offset: '12345' };
  assert.equal(translator('en', messages)('at', values), '12,345.7 at 12345');
  assert.equal(translator('de', messages)('at', values), '12.345,7 at 12345');
});
