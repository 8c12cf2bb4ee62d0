// A person at a lab's terminals, one who looks at its brokers, and one who leaves and comes back.
export const SERVER = '--bootstrap-server localhost:9092';

export const output = (page, terminal) => page.getByRole('log', { name: `Terminal ${terminal} output` });

/// Waits until a terminal shows a text. A pattern that starts with `^` is meant for a line of output, so it skips the words of a
/// typed command, each of which is an element of its own.
export function sees(page, terminal, text) {
  const found = output(page, terminal).getByText(text);
  const wanted = text.source?.startsWith('^') ? found.and(page.locator(':not(.terminal-command *)')) : found;
  return wanted.last().waitFor({ timeout: 60_000 });
}

/// Types a line at a terminal and presses Enter.
export async function type(page, terminal, line) {
  const input = page.getByRole('textbox', { name: `Terminal ${terminal} input` });
  await input.fill(line);
  await input.press('Enter');
}

/// A node above the stage: its number is a button, with what can go wrong with it.
export const node = (page, name) => page.getByRole('region', { name: 'Cluster', exact: true }).getByRole('button', { name: `Faults for ${name}`, exact: true });

/// Waits until the cluster is there.
export const hasBrokers = (page) => node(page, 'broker 3').first().waitFor();

/// A topic on the stage.
export const topic = (page, name) => page.getByRole('region', { name: 'Cluster', exact: true }).getByRole('region', { name: `topic ${name}`, exact: true });

/// Opens the sandbox again and waits for its brokers.
export async function reopen(page, url) {
  await page.goto('about:blank');
  await page.goto(`${url}#/sandbox`);
  await hasBrokers(page);
}
