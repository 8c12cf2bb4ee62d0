// Chromium, Firefox and WebKitGTK behind one small interface, so that the same scenarios run in all three.
//
// Each function starts a browser with an empty profile and returns its only tab:
// `goto(url)`, `reload()`, `evaluate(fn, arg)`, `click(selector)`, `enter(selector, line)`, `shot(name)` and `close()`.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { WIDE, launch, shot } from '../site.mjs';
import { eventually } from './tab.mjs';

/** Playwright and Puppeteer pages agree on these methods. */
const tabOf = (browser, page) => ({
  goto: (url) => page.goto(url),
  reload: () => page.reload(),
  evaluate: (fn, arg) => page.evaluate(fn, arg),
  click: (selector) => page.click(selector),
  async enter(selector, line) {
    await page.type(selector, line);
    await page.keyboard.press('Enter');
  },
  shot: (name) => shot(page, name),
  close: () => browser.close(),
});

export async function chromium(viewport = WIDE, args = []) {
  const browser = await launch({ args });
  return tabOf(browser, await browser.newPage({ viewport }));
}

/** The stock Firefox, over WebDriver BiDi. Playwright only drives its own patched build. */
export async function firefox(viewport = WIDE) {
  const { default: puppeteer } = await import('puppeteer-core');
  const executablePath = process.env.FIREFOX ?? '/usr/bin/firefox-esr';
  const browser = await puppeteer.launch({ browser: 'firefox', executablePath, defaultViewport: viewport });
  const page = await browser.newPage();
  // The page asks before it unloads while a program runs. Unlike the other drivers, Puppeteer leaves that prompt open.
  page.on('dialog', (dialog) => dialog.accept().catch(console.warn));
  return tabOf(browser, page);
}

/** WebDriver's name for an element reference, and its code for the Enter key. */
const ELEMENT = 'element-6066-11e4-a52e-4f735466cecf';
const ENTER = '\uE007';

/** WebKitGTK's MiniBrowser on a virtual display, over classic WebDriver. */
export async function webkit(viewport = WIDE) {
  const port = await freePort();
  const home = await mkdtemp(join(tmpdir(), 'ottla-webkit-'));
  const env = { ...process.env, XDG_CACHE_HOME: home, XDG_DATA_HOME: home, XDG_CONFIG_HOME: home };
  const args = ['--auto-servernum', '--server-args=-screen 0 2000x1100x24', 'WebKitWebDriver', `--port=${port}`];
  // In a process group of its own, so that the display, the driver and the browser can be stopped together.
  const driver = spawn('xvfb-run', args, { env, detached: true, stdio: 'ignore' });
  await once(driver, 'spawn');
  const exited = once(driver, 'exit');
  const stop = async () => {
    process.kill(-driver.pid);
    await exited;
    await rm(home, { recursive: true, force: true, maxRetries: 5 });
  };
  const request = async (method, path, body) => {
    const response = await fetch(`http://127.0.0.1:${port}${path}`, { method, body: JSON.stringify(body) });
    const { value } = await response.json();
    if (!response.ok) throw new Error(`${method} ${path}: ${value.error}: ${value.message}`);
    return value;
  };
  let session;
  const post = (path, body = {}) => request('POST', session + path, body);
  const find = async (selector) => `/element/${(await post('/element', { using: 'css selector', value: selector }))[ELEMENT]}`;
  try {
    await eventually('WebKitWebDriver is ready', () => request('GET', '/status'));
    session = `/session/${(await request('POST', '/session', { capabilities: {} })).sessionId}`;
    await post('/window/rect', { width: viewport.width, height: viewport.height + 100 });
  } catch (error) {
    await stop();
    throw error;
  }
  const screenshot = async ({ path }) => writeFile(path, await request('GET', `${session}/screenshot`), 'base64');
  return {
    goto: (url) => post('/url', { url }),
    reload: () => post('/refresh'),
    evaluate: (fn, arg) => post('/execute/sync', { script: `return (${fn})(...arguments)`, args: [arg ?? null] }),
    click: async (selector) => post(`${await find(selector)}/click`),
    enter: async (selector, line) => post(`${await find(selector)}/value`, { text: line + ENTER }),
    shot: (name) => shot({ screenshot }, name),
    close: () => request('DELETE', session).finally(stop),
  };
}

async function freePort() {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address();
  await once(server.close(), 'close');
  return port;
}
