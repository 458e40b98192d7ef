/**
 * A program that follows the manual works. The requests, command lines and addresses are read from the pages, so an
 * example cannot drift. The tests of `src/cli` play the story and the drill that the manual prints.
 */
import { spawnSync } from 'node:child_process';
import { cpSync, globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { compileFunction } from 'node:vm';
import { gzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { openLab, type ApiLab, type Sent } from '../../mocks/testing/api-lab.ts';
import { hostRows, machineRows, sheetOf } from '../../src/plan/options/worker/testing/exports.ts';
import { dialogFor } from '../../src/app/routing/dialog-address.ts';
import { ITEMS } from '../../src/learn/pages/catalog.ts';
import { isUnknownView, parseRoute } from '../../src/console/routing/routing.ts';
import { runLab } from '../../src/cli/testing/outside.ts';
import { itemNamed } from '../../src/learn/views/topics/path.ts';
import { readDrill } from '../../src/learn/drill/read.ts';
import { LEADING_STORIES, STORIES, STORY_ALIASES } from '../../src/present/story/catalog.ts';
import { openDrillShell } from '../../src/powershell/testing/shell-lab.ts';
import { sampleSize } from '../../src/testing/sample-size.ts';
import { settled } from '../../src/simulation/worker/testing/hand-clock.ts';

const read = (path: string): string => readFileSync(path, 'utf8');
const MANUAL = ['README.md', ...globSync('docs/{,rules/}*.md')].map(read).join('\n');

/** Returns the groups of each distinct match in the manual. Throws if there is none, so that no test vanishes unnoticed. */
const shown = (pattern: RegExp): string[][] => {
  const matches = new Map(Array.from(MANUAL.matchAll(pattern), ([all, ...groups]) => [all, groups]));
  if (matches.size === 0) throw new Error(`The manual shows nothing like ${pattern}`);
  return [...matches.values()];
};

const REFERENCE = 'public/datacenters/reference.json';
const scenario: unknown = JSON.parse(read(REFERENCE));

/** Sends a request, and lets real time pass for as long as an action waits for it. */
const send = async (lab: ApiLab, request: string, sent?: Sent): Promise<Response> => {
  const response = lab.send(request, sent);
  while (!request.startsWith('GET') && !(await Promise.race([response, settled()]))) lab.clock.turn(50);
  return response;
};

/** Returns the body of a success, and throws that of a failure. */
const answerIn = async (response: Response): Promise<object> => {
  if (!response.ok) throw new Error(await response.text());
  return (await response.json()) as object;
};

/** Runs the JavaScript of the API's page in the reference datacenter, and returns the table that it prints. */
const afterExample = async () => {
  const lab = await openLab();
  await send(lab, 'PUT /datacenter', { body: { scenario } });
  await send(lab, 'PUT /transport', { body: { kind: 'pause' } });
  let table: unknown;
  const page = {
    failoverLabReady: async () => {},
    fetch: (url: string, { method, body }: { method: string; body?: string }) =>
      send(lab, `${method} ${url.replace('./api/v1', '')}`, { text: body }),
    console: { table: (rows: unknown) => (table = rows) },
  };
  const [[code]] = shown(/```js\n([^]*?)```/g);
  await compileFunction(`return (async () => { ${code} })()`, Object.keys(page))(...Object.values(page));
  return { lab, table };
};

/** Opens the drill that the manual prints. */
const inDrill = () => {
  const [[text]] = shown(/```json\n(\{[^`]*"failover-lab-drill[^`]*)```/g);
  const result = readDrill(JSON.parse(text));
  if (!result.ok) throw new Error(JSON.stringify(result));
  return openDrillShell(result.drill);
};

describe('requests', () => {
  type Details = {
    /** The whole path, where the page shortens it. */
    path?: string;
    body?: object;
    before?: [request: string, body: object];
    /** The fields of the response that the page names. */
    fields?: string[];
  };
  const VM = '/virtual-machines/vm:1';
  const HOLD = { isRunning: true, holdsClock: true };
  const NOTE = { note: 'Order 41' };

  /** What the pages say in words about a request. One that is missing here is sent as it stands. */
  const DETAILS: Partial<Record<string, Details>> = {
    'GET /jobs/{job}': { before: [`POST ${VM}/quick-migration`, { to: 'host:3' }] },
    'PUT /gestures/{id}': { body: HOLD },
    'POST /gestures/{id}/wait': {
      before: ['PUT /gestures/mine', HOLD],
      body: { turn: 1, until: 400_000, endsWith: null },
    },
    'PUT /datacenter': { body: { scenario } },
    'GET /virtual-machines/{vm}/why': { fields: ['contributors'] },
    'POST /note': { path: `${VM}/note`, body: NOTE },
    'POST /save-note': { path: `${VM}/save-note`, before: [`POST ${VM}/note`, NOTE] },
    'GET /guest': { path: `${VM}/guest` },
    'POST /cost/targets': { body: { hostMinutes: 15 } },
    'POST /cost/proposal': { body: { author: 'IT department' } },
    'POST /continuity/runbook': {
      body: JSON.parse(shown(/"runbook": (\{[^`]*\})\s*\}\n```/g)[0][0]) as object,
    },
    'GET /transport': {
      before: ['PUT /transport', { kind: 'pace', legs: [{ to: 400_000, speed: 4.6 }] }],
      fields: ['filmSpeed'],
    },
    'POST /exercise': { body: { kind: 'finish' } },
    'POST /recovery-plan/carry-out': { body: { untilNormal: true } },
  };
  const IDS: Record<string, string> = { vm: 'vm:2', job: 'job:1', id: 'mine' };

  it('given the example of the API, when it runs, then it prints the outages of four machines', async () => {
    const outage: unknown = expect.objectContaining({ vm: expect.stringMatching(/^vm:/) as unknown });
    expect((await afterExample()).table).toEqual([outage, outage, outage, outage]);
  });

  it.each(shown(/`((?:GET|PUT|POST|DELETE) \/[^`]+)`(?: with `(\{[^`]+)`)?/g))(
    'given %s, when it is sent, then it succeeds',
    async (request, json) => {
      const [method, written] = request.split(' ');
      const { path = written, body, before, fields = [] } = DETAILS[request] ?? {};
      const { lab } = await (path === '/exercise' ? inDrill() : afterExample());
      if (before) await answerIn(await send(lab, before[0], { body: before[1] }));
      const filled = path.replaceAll(/\{(\w+)\}/g, (_, name: string) => IDS[name]);
      const response = await send(lab, `${method} ${filled}`, { text: json, body });
      const answer = await answerIn(response);
      expect(Object.keys(answer)).toEqual(expect.arrayContaining(fields));
    },
  );

  it.each(shown(/(?:`GET (\S+)`[^|\n]*)?`(\?\w+=[^`]+)`/g).map(([path = '/outages', query]) => path + query))(
    'given the parameters of GET %s, when it is sent, then it succeeds',
    async (path) => {
      const response = await send((await afterExample()).lab, `GET ${path.replace('{vm}', IDS.vm)}`);
      expect(await answerIn(response)).not.toEqual({});
    },
  );
});

describe('command lines', () => {
  /** The folder of a user, with the files that the lines name. */
  let cwd: string;
  let saved: string;
  beforeAll(async () => {
    cwd = mkdtempSync(join(tmpdir(), 'failover-lab-manual-'));
    cpSync(REFERENCE, join(cwd, REFERENCE));
    saved = JSON.stringify(await (await afterExample()).lab.json('GET /datacenter/saved'));
    const files = {
      'datacenter.json': read(REFERENCE),
      'saved.failover-lab': gzipSync(saved),
      'script.ps1': 'Get-ClusterGroup',
      'vInfo.csv': sheetOf(machineRows(4, 2)),
      'vHost.csv': sheetOf(hostRows(2)),
    };
    for (const [name, content] of Object.entries(files)) writeFileSync(join(cwd, name), content);
  });
  afterAll(() => rmSync(cwd, { recursive: true }));

  /** What the table of exit codes says about these files, if it is not 0. They do not show how the hosts are wired. */
  const EXIT_CODES: Partial<Record<string, number>> = { 'weak-points own.json': 4 };

  const run = (line: string) => {
    // Ten thousand years take a minute.
    const [command, inputFile] = line
      .replace('--years 10000', `--years ${sampleSize(10, 10_000)}`)
      .split(' < ');
    const words = command.match(/'[^']*'|\S+/g)!.map((word) => word.replaceAll("'", ''));
    const input = inputFile && read(join(cwd, inputFile));
    return spawnSync(process.execPath, [resolve('src/cli/main.ts'), ...words], {
      cwd,
      input,
      encoding: 'utf8',
    });
  };

  it.each(shown(/```sh\n((?:failover-lab \w.*\n)+)```/g))(
    'given %j, when each line is run, then it prints its result and has its exit code',
    (block) => {
      for (const line of block.match(/(?<=^failover-lab ).*/gm)!) {
        const { status, stdout, stderr } = run(line);
        expect({ status, stderr }).toEqual({ status: EXIT_CODES[line] ?? 0, stderr });
        expect(stdout).toMatch(/\w/);
      }
    },
  );

  it.each(['run', 'resume', 'validate', 'diagnose'])(
    'given the table of options, when %s gets them, then it prints JSON and writes the state',
    (command) => {
      const values: Partial<Record<string, string>> = { FILE: 'state.json', 'path=value': 'name=Mine' };
      const options = shown(/^\| `(--\w+) ([^`]+)` \|/gm)
        // Only the analyses have threads.
        .filter(([name]) => name !== '--workers')
        .flatMap(([name, value]) => [name, values[value] ?? value]);
      const { code, out, err, files } = runLab([command, 'file', ...options], {
        file: command === 'resume' ? saved : scenario,
      });
      expect({ code, err }).toEqual({ code: 0, err });
      for (const line of out) expect(JSON.parse(line)).toBeTypeOf('object');
      expect([...files.keys()]).toEqual(['state.json']);
    },
  );
});

describe('addresses', () => {
  /** Returns the item of Learn that an address opens, or 'Learn' for its list. */
  const opened = (hash: string) => {
    const dialog = dialogFor(hash);
    if (dialog?.kind !== 'learn') return undefined;
    return dialog.asked === undefined ? { kind: 'Learn', title: 'Learn' } : itemNamed(ITEMS, dialog.asked);
  };

  // `questions.html` publishes these.
  it.each([
    'no-witness',
    'switch-failed',
    'how-many-hosts',
    'failover-time',
    'quick-migration',
    'not-enough-memory',
    'not-highly-available',
    'guest-hangs',
    'shared-lun',
    'power-is-back',
    'two-at-once',
    'four-minutes',
    'storage-timeout',
    'straight-to-2025',
  ])('given #question=%s, then it opens a question', (id) =>
    expect(opened(`#question=${id}`)).toMatchObject({ kind: 'question' }),
  );

  it.each(shown(/^\| (`#.*`) \| (.*) \|$/gm))('given %s, then each opens %s', (addresses, what) => {
    for (const hash of addresses.match(/#[^`]+/g)!) expect(what).toContain(opened(hash)?.kind);
  });

  it.each(shown(/#(\/([\w-]+)\?story=([\w-]+)[^`)]*)/g))(
    'given #%s, then it names a view and a story',
    (hash, view, story) => {
      expect([isUnknownView(hash), parseRoute(hash).view]).toEqual([false, view]);
      expect(STORIES.map(({ id }) => id)).toContain(story);
    },
  );

  it.each(shown(/The addresses `(\S+)` and `(\S+)` open the talk/g).flat())(
    'given the story %s, then it opens the talk',
    (id) => expect(STORY_ALIASES.get(id)).toBe(LEADING_STORIES[0]),
  );
});
