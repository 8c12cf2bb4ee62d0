// A static server for the tests; `node server.mjs DIR PORT` to look by hand. As good hosts do it sends compressed files where they are
// taken, and lets browsers keep what has its hash in its name.
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { extname, join, normalize } from 'node:path';

const TYPES = {
  '.html': 'text/html; charset=utf-8', '.js': 'text/javascript', '.mjs': 'text/javascript', '.css': 'text/css',
  '.wasm': 'application/wasm', '.json': 'application/json', '.webmanifest': 'application/manifest+json',
  '.svg': 'image/svg+xml', '.png': 'image/png',
};

/// A file's content, compressed if there is such a file and the browser takes it.
async function content(file, accepted = '') {
  if (/\bbr\b/.test(accepted)) {
    const body = await readFile(`${file}.br`).catch(() => null);
    if (body) return { body, headers: { 'content-encoding': 'br' } };
  }
  return { body: await readFile(file), headers: {} };
}

/// Serves `dir` under `prefix` ('/' or '/some/path/'): the site must work under any. `site.dir` may change, `site.sent` has the bytes of each
/// file that was sent. `cacheControl` replaces the `Cache-Control` header of every file. `cleanUrls` serves `x.html` at `x` and
/// `index.html` at its folder, and redirects to there.
export function serve(dir, { port = 0, prefix = '/', cacheControl, cleanUrls = false } = {}) {
  const site = { dir, sent: new Map() };
  const server = createServer(async (request, response) => {
    const path = normalize(decodeURIComponent(new URL(request.url, 'http://x').pathname));
    try {
      if (!path.startsWith(prefix)) throw new Error('outside');
      const inside = path.slice(prefix.length);
      if (cleanUrls && /(\.html|\/index)$/.test(path)) {
        const location = path.replace(/\.html$/, '').replace(/\/index$/, '/') + new URL(request.url, 'http://x').search;
        response.writeHead(308, { location, 'cache-control': 'no-store' }).end();
        return;
      }
      let name = inside === '' || inside.endsWith('/') ? `${inside}index.html` : inside;
      if (cleanUrls && extname(name) === '') name += '.html';
      const { body, headers } = await content(join(site.dir, name), request.headers['accept-encoding']);
      site.sent.set(name, (site.sent.get(name) ?? 0) + body.length);
      const kept = /-[0-9a-f]{16}\.\w+$/.test(name) ? 'public, max-age=31536000, immutable' : 'no-store';
      const type = TYPES[extname(name)] ?? 'application/octet-stream';
      response.writeHead(200, { 'content-type': type, 'cache-control': cacheControl ?? kept, ...headers }).end(body);
    } catch {
      response.writeHead(404).end('not found');
    }
  });
  return new Promise((done) => server.listen(port, '127.0.0.1', () => {
    done(Object.assign(site, {
      url: `http://127.0.0.1:${server.address().port}${prefix}`,
      close: () => { server.close(); server.closeAllConnections(); },
    }));
  }));
}

if (import.meta.url === `file://${process.argv[1]}`) {
  const { url } = await serve(process.argv[2] ?? 'dist', { port: Number(process.argv[3] ?? 8080) });
  console.log(url);
}
