/**
 * A static server for dist, strict as a careful host would be: node scripts/serve.mjs
 * [--host 127.0.0.1] [--port 4173] [--base /deep/sub/path/] [--dir dist]
 */
import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { createServer, STATUS_CODES } from 'node:http';
import { join, resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';
import compression from 'compression';
import serveStatic from 'serve-static';
import { pathToRead } from '../src/cli/typed-path.mjs';

const root = fileURLToPath(new URL('..', import.meta.url));

const security = {
  'content-security-policy': [
    "default-src 'self'",
    "style-src 'self'",
    "script-src 'self'",
    "worker-src 'self'",
    "connect-src 'self'",
    "img-src 'self' data:",
    "object-src 'none'",
    "base-uri 'self'",
    "form-action 'none'",
    "frame-ancestors 'none'",
  ].join('; '),
  'cross-origin-opener-policy': 'same-origin',
  'cross-origin-resource-policy': 'same-origin',
  'permissions-policy': 'camera=(), geolocation=(), microphone=(), payment=(), usb=()',
  'referrer-policy': 'no-referrer',
  'x-content-type-options': 'nosniff',
};

/** `toPath` makes --dir absolute. Under `npm run`, it does not count from the working folder. */
export function readOptions(args, toPath = resolve) {
  const { values } = parseArgs({
    args,
    options: {
      host: { type: 'string', default: '127.0.0.1' },
      port: { type: 'string', default: process.env.PORT || '4173' },
      base: { type: 'string', default: '/' },
      dir: { type: 'string', default: join(root, 'dist') },
    },
  });
  const port = Number(values.port);
  if (!Number.isInteger(port) || port < 0 || port > 65_535)
    throw new Error(`--port is ${values.port}: enter a number from 0 to 65535.`);
  const base = `/${values.base}/`.replace(/\/+/g, '/');
  return { host: values.host, port, base, dir: toPath(values.dir) };
}

/** Windows reserves ports for Hyper-V in blocks of this size, and refuses them with EACCES. */
const RESERVED_BLOCK = 100;
/** Below this port, EACCES means that only an administrator may listen, which another port nearby does not change. */
const FIRST_FOR_EVERYONE = 1024;

/** The port to try after this one failed, or null. Always the same, because browsers store by port. */
function nextPort(port, { code }) {
  const step =
    code === 'EADDRINUSE' ? 1 : code === 'EACCES' && port >= FIRST_FOR_EVERYONE ? RESERVED_BLOCK : 0;
  return step > 0 && port + step <= 65_535 ? port + step : null;
}

/** Listens on `port`, or on the first of `tries` that works; 0 takes any. `refused` is the error code of `port` itself. */
export async function serve({ host, port, base, dir, tries = 1 }) {
  const server = createServer(answerFrom(dir, base));
  let refused = null;
  for (let left = tries; ; left--) {
    try {
      await listen(server, host, port);
      return { server, port: server.address().port, refused };
    } catch (error) {
      refused ??= error.code;
      port = nextPort(port, error);
      if (port === null || left <= 1) throw error;
    }
  }
}

function listen(server, host, port) {
  return new Promise((done, failed) => {
    server.once('error', failed);
    server.listen(port, host, () => {
      server.off('error', failed);
      done();
    });
  });
}

function answerFrom(dir, base) {
  const compress = compression();
  const files = serveStatic(dir, {
    fallthrough: false,
    etag: false,
    lastModified: false,
    setHeaders: setCaching,
  });
  const mount = encodeURI(base.slice(0, -1));
  return (request, response) => {
    const end = (status) => {
      if (response.headersSent) response.destroy();
      else
        response
          .writeHead(status, { 'cache-control': 'no-store', 'content-type': 'text/plain' })
          .end(STATUS_CODES[status]);
    };
    response.setHeaders(new Headers(security));
    const { url } = request;
    if (url === '/favicon.ico') return end(204);
    if (!`${url.split('?')[0]}/`.startsWith(`${mount}/`)) return end(404);
    // serve-static looks `url` up in the folder, and adds the missing slash of a folder to `originalUrl`.
    Object.assign(request, { originalUrl: url, url: url.slice(mount.length).replace(/^\/?/, '/') });
    return compress(request, response, () => files(request, response, (error) => end(error.status ?? 500)));
  };
}

/**
 * Files in assets/ have a hash of their content in their name; everything else is requested again. Its tag comes from
 * the content, not from size and date: npm gives every file of a package the same date, and the page of the next version
 * often has the same size, so that a browser would keep the page of the version before.
 */
function setCaching(response, file) {
  const isHashed = /[\\/]assets[\\/].+-[\w-]{8}\.\w+$/.test(file);
  response.setHeader('cache-control', isHashed ? 'public, max-age=31536000, immutable' : 'no-cache');
  if (!isHashed)
    response.setHeader('etag', `W/"${createHash('sha256').update(readFileSync(file)).digest('base64url')}"`);
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) {
  const options = readOptions(process.argv.slice(2), pathToRead);
  if (!existsSync(join(options.dir, 'index.html'))) {
    console.error('The app is not built yet. Run "npm run build" first, or use "npm start".');
    process.exit(1);
  }
  const { port } = await serve(options);
  console.log(`Serving ${options.dir} at http://${options.host}:${port}${options.base}`);
}
