import { mkdirSync, mkdtempSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { Server } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, it, vi } from 'vitest';
import { addressOf, serveLab } from './serve-lab.mjs';
import { readOptions, serve } from './serve.mjs';

const ends: (() => void)[] = [];
afterEach(() => {
  ends.splice(0).forEach((end) => end());
  vi.restoreAllMocks();
});

const served = async (page: string, base = '/'): Promise<string> => {
  const dir = mkdtempSync(join(tmpdir(), 'failover-lab-serve-'));
  writeFileSync(join(dir, 'index.html'), page);
  mkdirSync(join(dir, 'manual'));
  writeFileSync(join(dir, 'manual', 'index.html'), 'The manual');
  mkdirSync(join(dir, 'assets'));
  writeFileSync(join(dir, 'assets', 'main-12345678.js'), ';'.repeat(2_000));
  // npm gives this date to every file of every package.
  utimesSync(join(dir, 'index.html'), 499_162_500, 499_162_500);
  const { server, port } = await serve({ host: '127.0.0.1', port: 0, base, dir });
  ends.push(() => {
    server.closeAllConnections();
    server.close();
    rmSync(dir, { recursive: true });
  });
  return `http://127.0.0.1:${port}/`;
};

it('given a page from the package before, when the next one has the same size and date, then the browser gets the new page', async () => {
  const before = await fetch(await served('<p>1</p>'));
  // As a browser reloads. Without `cache-control`, Node's `fetch` would add `no-cache`, which asks for the whole file.
  const headers = { 'if-none-match': before.headers.get('etag')!, 'cache-control': 'max-age=0' };
  expect((await fetch(await served('<p>1</p>'), { headers })).status).toBe(304);
  expect(await (await fetch(await served('<p>2</p>'), { headers })).text()).toBe('<p>2</p>');
});

it('given the address of a folder without its slash, then the browser is sent to the one with it', async () => {
  const address = await served('');
  const response = await fetch(`${address}manual`);
  expect([response.url, await response.text()]).toEqual([`${address}manual/`, 'The manual']);
  expect((await fetch(`${address}manuals`)).status).toBe(404);
});

it('given a script of the build, then it is compressed and cached for good, under the content policy', async () => {
  const { headers } = await fetch(`${await served('')}assets/main-12345678.js`);
  expect(Object.fromEntries(headers)).toMatchObject({
    'content-type': 'text/javascript; charset=utf-8',
    'content-encoding': 'gzip',
    'cache-control': expect.stringContaining('immutable'),
    'content-security-policy': expect.stringContaining("script-src 'self';"),
  });
});

it.each([
  ['my lab/ü/', 200, 'The page'],
  ['my lab/ü?view=hosts', 200, 'The page'],
  ['my lab/ü/manual', 200, 'The manual'],
  ['my lab/ümanual/', 404, 'Not Found'],
  ['index.html', 404, 'Not Found'],
  ['my lab/ü/..%2Findex.html', 403, 'Forbidden'],
  ['my lab/ü/%E0', 400, 'Bad Request'],
])('given --base, when %s is requested, then the answer is %i', async (path, status, text) => {
  const response = await fetch(`${await served('The page', '/my lab/ü/')}${path}`);
  expect([response.status, await response.text()]).toEqual([status, text]);
});

it.each([
  ['127.0.0.1', 'http://localhost:4173/'],
  ['0.0.0.0', 'http://localhost:4173/'],
  ['lab.example', 'http://lab.example:4173/'],
  ['fd00::1', 'http://[fd00::1]:4173/'],
])('given --host %s, when the address is printed, then a browser finds the server there', (host, address) => {
  expect(addressOf({ host, port: 4173, base: '/' })).toBe(address);
});

it.each(['http', '-1', '65536', '80.5'])('given --port %s, then it is refused with the range', (port) => {
  expect(() => readOptions([`--port=${port}`])).toThrow(`--port is ${port}: enter a number from 0 to 65535.`);
});

/** Starts the server on a computer where listening on a port fails with the code that `errorAt` returns. */
const started = async (errorAt: (port: number) => string | false, ...args: string[]) => {
  vi.spyOn(Server.prototype, 'listen').mockImplementation(function (this: Server, ...given: unknown[]) {
    const [port, , onListening] = given as [number, string, () => void];
    const code = errorAt(port);
    this.address = () => ({ port, address: '127.0.0.1', family: 'IPv4' });
    if (code) this.emit('error', Object.assign(new Error(`listen ${code}`), { code }));
    else onListening();
    return this;
  });
  const [out, err] = [
    vi.spyOn(console, 'log').mockReturnValue(),
    vi.spyOn(console, 'error').mockReturnValue(),
  ];
  const code = await serveLab(['--port', '4173', ...args]);
  return { code, out: out.mock.calls.join('\n'), err: err.mock.calls.join('\n') };
};

it('given a free port, when the server starts, then it only prints its address', async () => {
  expect(await started(() => false)).toEqual({
    code: 0,
    out: 'Failover Lab is running at http://localhost:4173/',
    err: '',
  });
});

it('given a port in use, when the server takes the next, then it says so and where the stored datacenters are', async () => {
  const { out, err } = await started((port) => port === 4173 && 'EADDRINUSE');
  expect(out).toBe('Failover Lab is running at http://localhost:4174/');
  expect(err).toMatch(/^Port 4173 is in use[^]*stored at http:\/\/localhost:4173\/ are not shown here/);
});

it('given 600 ports in a row that Windows has reserved, when the server starts, then it finds one after them', async () => {
  const { out, err } = await started((port) => port < 4700 && 'EACCES');
  expect(out).toBe('Failover Lab is running at http://localhost:4773/');
  expect(err).toMatch(/^Port 4173 is reserved by the system/);
});

it.each([
  ['80', 'EACCES'],
  ['65535', 'EADDRINUSE'],
])('given port %s that fails with %s, then no other port is used', async (wanted, error) => {
  const ran = await started((port) => port === Number(wanted) && error, '--port', wanted);
  expect(ran).toMatchObject({ code: 1, out: '', err: expect.stringContaining(error) });
});
