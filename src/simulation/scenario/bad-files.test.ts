/** Bad datacenter files: each is refused with the path of a value, the reason and what to do, and nothing is run. */
import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { readJsonFile } from './json-file.ts';
import { parseNewScenario, parseScenario, parseScenarioText } from './parse.ts';
import { BAD_BYTES } from './testing/bad-bytes.ts';
import { BAD_CLUSTERS } from './testing/bad-clusters.ts';
import { BAD_DEVICES } from './testing/bad-devices.ts';
import { BAD_GUEST_CLUSTERS } from './testing/bad-guest-clusters.ts';
import { BAD_HARDWARE } from './testing/bad-hardware.ts';
import { BAD_HEADS } from './testing/bad-heads.ts';
import { BAD_LIMITS } from './testing/bad-limits.ts';
import { BAD_NAMES } from './testing/bad-names.ts';
import { BAD_ACTIONS } from './testing/bad-actions.ts';
import { BAD_POOLS } from './testing/bad-pools.ts';
import { BAD_RANGES } from './testing/bad-ranges.ts';
import { BAD_REPLICAS } from './testing/bad-replicas.ts';
import { BAD_REPLICATION } from './testing/bad-replication.ts';
import { BAD_ESX } from './testing/bad-esx.ts';
import { BAD_HOST_GROUPS } from './testing/bad-host-groups.ts';
import { BAD_SITES } from './testing/bad-sites.ts';
import { BAD_STORES } from './testing/bad-stores.ts';
import { BAD_SERVERS } from './testing/bad-servers.ts';
import { BAD_SERVICES } from './testing/bad-services.ts';
import { BAD_TEXTS } from './testing/bad-texts.ts';
import { BAD_VMS } from './testing/bad-vms.ts';
import { SENTENCES } from './testing/sentences.ts';
import { fileWith } from './testing/small-file.ts';
import { runLab } from '../../cli/testing/outside.ts';

/** Words of libraries and languages that an administrator has no use for. */
const JARGON =
  /invalid input|expected (string|number|object|array|int|boolean)|received|undefined|\bNaN\b|object Object/i;

const problemsOf = (parsed: ReturnType<typeof parseScenario>) => (parsed.ok ? [] : parsed.problems);

const BAD_FILES = [
  ...BAD_HEADS,
  ...BAD_NAMES,
  ...BAD_RANGES,
  ...BAD_HARDWARE,
  ...BAD_CLUSTERS,
  ...BAD_VMS,
  ...BAD_DEVICES,
  ...BAD_ACTIONS,
  ...BAD_GUEST_CLUSTERS,
  ...BAD_SERVERS,
  ...BAD_STORES,
  ...BAD_SERVICES,
  ...BAD_REPLICATION,
  ...BAD_REPLICAS,
  ...BAD_HOST_GROUPS,
  ...BAD_ESX,
  ...BAD_SITES,
  ...BAD_POOLS,
  ...BAD_LIMITS,
];

describe('values', () => {
  it('given the file that the others are made of, when it is read, then nothing is wrong with it', () => {
    expect(problemsOf(parseScenario(fileWith()))).toEqual([]);
  });

  it.each(BAD_FILES)(
    'given $given, when the file is read, then $field is named, with the reason and what to do',
    ({ changes, field, says }) => {
      const problems = problemsOf(parseScenario(fileWith(...changes)));
      expect(problems[0]?.field).toBe(field);
      expect(`${problems[0]?.reason} ${problems[0]?.next}`).toBe(says);
      for (const { reason, next } of problems) {
        expect(`${reason} ${next}`).not.toMatch(JARGON);
        for (const sentence of [reason, next]) expect(sentence).toMatch(/^[A-Z0-9][^]{5,}\.$/);
      }
      // From the text of a file the same is said as from its value.
      expect(problemsOf(parseScenarioText(JSON.stringify(fileWith(...changes))))[0]?.field).toBe(field);
    },
  );

  it('given a thousand mistakes, when the file is read, then the first hundred are reported', () => {
    const vms = Array.from({ length: 1_000 }, () => ({ name: '!' }));
    expect(problemsOf(parseScenario(fileWith(['vms', vms])))).toHaveLength(100);
  });
});

const read = (bytes: Uint8Array) => {
  const json = readJsonFile(bytes);
  return json.ok ? parseScenario(json.file) : json;
};

const messagesOf = (parsed: ReturnType<typeof parseScenario>) =>
  problemsOf(parsed).map(({ field, reason, next }) => ({ field, says: `${reason} ${next}` }));

describe('files that are not datacenter files', () => {
  it.each(BAD_TEXTS)(
    'given $given, when it is read, then it says what the file is or where the mistake is, and what to do',
    ({ text, says }) => {
      expect(messagesOf(parseScenarioText(text))).toEqual([{ field: '', says }]);
    },
  );

  it.each(BAD_BYTES)(
    'given $given, when it is read, then it says what the file is, and what to do',
    ({ bytes, says }) => {
      expect(messagesOf(read(bytes))).toEqual([{ field: '', says }]);
    },
  );

  it('given a number beyond all numbers, when it is read, then its field is named', () => {
    const text = '{"format":"failover-lab/1","name":"A","until":1e999}';
    expect(problemsOf(parseScenarioText(text)).map(({ field }) => field)).toContain('until');
  });

  it('given the mark that editors on Windows begin a file with, when it is read, then it is no mistake', () => {
    expect(parseScenarioText(`\uFEFF${JSON.stringify(fileWith())}`)).toMatchObject({ ok: true });
  });
});

describe('what can be said about a file', () => {
  it('given the sources of the reader, then each of its sentences is said about a file of the tables', () => {
    const messages = [
      ...BAD_FILES.map(({ changes }) => parseScenario(fileWith(...changes))),
      parseNewScenario(fileWith(['name', '\u200B'])),
      ...BAD_TEXTS.map(({ text }) => parseScenarioText(text)),
      ...BAD_BYTES.map(({ bytes }) => read(bytes)),
    ].flatMap((parsed) => problemsOf(parsed).flatMap(({ reason, next }) => [reason, next]));
    const unsaid = SENTENCES.filter(([, pattern]) => {
      const sentence = new RegExp(`^${pattern}\\.?$`, 'is');
      return !messages.some((text) => sentence.test(text));
    });
    expect(unsaid).toEqual([]);
  });
});

describe('the headless runner', () => {
  it.each([
    [
      'a value',
      JSON.stringify(fileWith(['vms[0].on', 'NODE9'])),
      / vms\[0\]\.on: There is no host .* Use a name/,
    ],
    [
      'a field',
      JSON.stringify(fileWith(['hosts[0].__proto__', {}])),
      / hosts\[0\]\.__proto__: This field does not exist/,
    ],
    ['the text', '{"format":', / Line 1, column 11 .* is not valid JSON: .* Complete the text/],
  ])(
    'given a file with a mistake in %s, when it is run, then it ends with 2, says where, and runs nothing',
    (_, text, says) => {
      const { code, out, err } = runLab(['run', 'case.json'], { 'case.json': text });
      expect([code, out]).toEqual([2, []]);
      expect(err.join('\n')).toMatch(says);
    },
  );

  it('given a file that does not exist, when the program is started, then it ends with 2, and names the file', () => {
    const runner = fileURLToPath(new URL('../../cli/main.ts', import.meta.url));
    const { status, stdout, stderr } = spawnSync(process.execPath, [runner, 'run', 'none.json'], {
      encoding: 'utf8',
    });
    expect([status, stdout]).toEqual([2, '']);
    expect(stderr).toMatch(/none\.json cannot be read/);
  });
});
