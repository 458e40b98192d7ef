/** A proxy on the loopback address before the app's own server, which spoils requests as a test decides. */
import { once } from 'node:events';
import { cpSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createServer, request as forward, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { writeFileList } from '../scripts/list-files.ts';
import { serve } from '../scripts/serve.mjs';

export const FAULTS = ['dropped', 'delayed', 'truncated', 'refused'] as const;
export type Fate = (typeof FAULTS)[number] | 'passed';

const HOST = '127.0.0.1';
const BASE = '/lab/';
const DELAY_MS = 300;

export const startProxy = async (dir: string) => {
  const startServer = async (from: string) =>
    (await serve({ host: HOST, port: 0, base: BASE, dir: from })) as { server: Server; port: number };
  const servers = [await startServer(dir)];
  let fateOf: (file: string) => Fate = () => 'passed';
  const requests: { file: string; fate: Fate }[] = [];

  const proxy = createServer((request, response) => {
    const { url: path, method, headers } = request;
    const file = path!.slice(BASE.length).replace(/\?.*/, '');
    const fate = fateOf(file);
    requests.push({ file, fate });
    if (fate === 'dropped') return void response.destroy();
    if (fate === 'refused') return void response.writeHead(503).end();
    const pass = () =>
      forward({ host: HOST, port: servers.at(-1)!.port, path, method, headers, agent: false }, (answer) => {
        response.writeHead(answer.statusCode!, answer.headers);
        if (fate !== 'truncated') return void answer.pipe(response);
        void answer.toArray().then((chunks: Buffer[]) => {
          const body = Buffer.concat(chunks);
          response.write(body.subarray(0, body.length / 2), () => response.destroy());
          if (body.length === 0) response.destroy();
        });
      })
        .on('error', () => response.destroy())
        .end();
    setTimeout(pass, fate === 'delayed' ? DELAY_MS : 0);
  });
  await once(proxy.listen(0, HOST), 'listening');

  return {
    url: `http://${HOST}:${(proxy.address() as AddressInfo).port}${BASE}`,
    /** The requests since the last call of `treat`. */
    requests,
    /** Decides what happens to requests from now on. */
    treat: (fate: Fate | typeof fateOf) => {
      fateOf = typeof fate === 'string' ? () => fate : fate;
      requests.length = 0;
    },
    publish: async (next: string) => void servers.push(await startServer(next)),
    close: () => {
      for (const server of [proxy, ...servers.map((it) => it.server)]) server.close().closeAllConnections();
    },
  };
};

/** Writes a build in which each script and style sheet has another name, and whose page has `data-build="next"`. */
export const writeNextBuild = (from: string, to: string): string => {
  cpSync(from, to, { recursive: true });
  const assets = join(to, 'assets');
  const names = new Set(readdirSync(assets).filter((name) => /\.(js|css)$/.test(name)));
  const renamed = (name: string) => (names.has(name) ? name.replace(/[\w-]{8}\.\w+$/, 'next-$&') : name);
  for (const file of [join(to, 'index.html'), ...[...names].map((name) => join(assets, name))]) {
    const text = readFileSync(file, 'utf8').replace(/(?<=[/`])[\w.-]+\.(js|css)\b/g, renamed);
    writeFileSync(file, text.replace(/^(<!doctype html>\s*<html)/, '$1 data-build="next"'));
  }
  for (const name of names) renameSync(join(assets, name), join(assets, renamed(name)));
  writeFileList(to);
  return to;
};
