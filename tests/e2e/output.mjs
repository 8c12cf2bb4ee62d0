// Matches a terminal's new output.
import assert from 'node:assert/strict';
import { revealTerminal } from './controls.mjs';
import { acknowledged, evaluateIn } from './engine.mjs';
import { TIMEOUT_MS, retry } from './retry.mjs';

/**
 * Runs in the page. Returns `null` after a match, and otherwise the reason that there is none.
 * @param {{ id: string, source: string, flags: string }} wanted
 * @returns {string | null}
 */
function matchNewOutput({ id, source, flags }) {
  const terminal = document.getElementById(id);
  if (!terminal?.getClientRects().length) return 'It is not visible.';
  // Until a line has been echoed, the last rows belong to the previous command.
  if (!['idle', 'busy'].includes(terminal.dataset.state)) return `Its state is "${terminal.dataset.state}".`;

  const all = [...terminal.querySelectorAll('[role=log] .terminal-block:not(.is-past) .terminal-row')];
  const rows = all.slice(all.findLastIndex((row) => row.querySelector('.terminal-command, .terminal-typed')) + 1);
  const lines = rows.map((row) => {
    const printed = [...row.childNodes].filter((node) => !node.matches?.('.sr, [aria-live]'));
    // The output of a command that was typed ahead follows the prompt. An empty row holds a zero-width space.
    return printed.map((node) => node.textContent).join('').replace(/^(\$ )+|\u200b/g, '');
  });
  const text = lines.join('\n');
  const matchesByRow = globalThis.matchesByRow ??= new WeakMap();
  for (const match of text.matchAll(new RegExp(source, flags))) {
    const row = rows[text.slice(0, match.index).split('\n').length - 1];
    const earlier = matchesByRow.get(row) ?? [];
    if (row && !earlier.includes(source)) {
      matchesByRow.set(row, [...earlier, source]);
      return null;
    }
  }
  return `Its output since the last typed line is:\n${text.slice(-2000)}`;
}

/**
 * Waits for new output: text below the terminal's last typed line, in a row that the same pattern has not matched before.
 * It selects the terminal's tab if necessary.
 * @param {import('./engine.mjs').Scope} page
 * @param {number} terminal Its number, from 1.
 * @param {string | RegExp} text A substring, or a pattern in which `^` and `$` match at each line.
 */
export async function sees(page, terminal, text, { timeout = TIMEOUT_MS } = {}) {
  const pattern = typeof text === 'string' ? new RegExp(text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')) : text;
  const wanted = { id: `terminal-${terminal - 1}`, source: pattern.source, flags: `${pattern.flags.replace(/[gm]/g, '')}gm` };
  // A key or a click may just have started a command, or a navigation.
  await retry(() => acknowledged(page, 'applied'), { timeout });
  await retry(async () => {
    if ('locator' in page) await revealTerminal(page, terminal);
    const reason = await evaluateIn(page, matchNewOutput, wanted);
    assert.ok(reason === null, `Terminal ${terminal} has no new output that matches ${pattern}. ${reason}`);
  }, { timeout });
}
