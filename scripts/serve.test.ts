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

const served = async (page: string): Promise<string> => {
  const dir = mkdtempSync(join(tmpdir(), 'failover-lab-serve-'));
  writeFileSync(join(dir, 'index.html'), page);
  mkdirSync(join(dir, 'manual'));
  writeFileSync(join(dir, 'manual', 'index.html'), 'The manual');
  // npm gives this date to every file of every package.
  utimesSync(join(dir, 'index.html'), 499_162_500, 499_162_500);
  const { server, port } = await serve({ host: '127.0.0.1', port: 0, base: '/', dir });
  ends.push(() => {
    server.closeAllConnections();
    server.close();
    rmSync(dir, { recursive: true });
  });
  return `http://127.0.0.1:${port}/`;
};

it('given a page from the package before, when the next one has the same size and date, then the browser gets the new page', async () => {
  const before = await fetch(await served('<p>1</p>'));
  const headers = { 'if-none-match': before.headers.get('etag')! };
  expect((await fetch(await served('<p>1</p>'), { headers })).status).toBe(304);
  expect(await (await fetch(await served('<p>2</p>'), { headers })).text()).toBe('<p>2</p>');
});

it('given the address of a folder without its slash, then the browser is sent to the one with it', async () => {
  const address = await served('');
  const response = await fetch(`${address}manual`);
  expect([response.url, await response.text()]).toEqual([`${address}manual/`, 'The manual']);
  expect((await fetch(`${address}manuals`)).status).toBe(404);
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
