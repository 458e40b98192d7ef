/**
 * What the logs of Windows can say of a cluster is said by a scenario, or `docs/rules/unlogged-events.md` says why not; and events are
 * told in plain English.
 */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { SIM_EVENTS } from '../src/simulation/domain/events.ts';
import { caseNames } from './golden-cases.ts';

const root = new URL('../', import.meta.url);
const read = (path: string) => readFileSync(new URL(path, root), 'utf8');

/** Entries about failover clusters and Hyper-V that an administrator of Windows Server may find, by log. */
const KNOWN = {
  'Hyper-V Replica': [29242, 29244, 32022, 32086, 32315, 33680],
  system: [
    1000, 1001, 1006, 1007, 1011, 1034, 1035, 1037, 1038, 1045, 1049, 1061, 1062, 1063, 1066, 1069, 1070,
    1073, 1077, 1092, 1119, 1125, 1126, 1127, 1128, 1129, 1130, 1135, 1146, 1177, 1183, 1193, 1194, 1195,
    1196, 1205, 1207, 1208, 1211, 1212, 1230, 1254, 1546, 1547, 1553, 1554, 1557, 1558, 1559, 1561, 1562,
    1563, 1564, 1569, 1570, 1571, 1572, 1573, 5120, 5121, 5142, 6005, 6006, 6008, 7024, 7031, 7036,
  ],
  clustering: [1153, 1154, 1155, 1200, 1201, 1203, 1204],
  systemOfLaterVersions: [
    1137, 1251, 1548, 1594, 1664, 1672, 1673, 1675, 1676, 1680, 1681, 1682, 5157, 5396, 5398,
  ],
  storageSpaces: [103, 203, 205, 304, 305, 310, 311, 312],
  highAvailability: [
    21102, 21103, 21104, 21106, 21107, 21108, 21109, 21110, 21111, 21117, 21119, 21120, 21124, 21125, 21128,
    21130, 21131, 21500, 21501, 21502, 21503,
  ],
  management: [12240, 12290, 13002, 13003, 15130, 16050, 16060, 16300, 18304, 19070, 19080, 19090, 19100],
  worker: [
    3050, 3122, 3322, 12010, 12030, 18500, 18502, 18504, 18508, 18510, 18512, 18514, 18516, 18518, 18560,
    18590, 18601, 18602, 18609, 23012,
  ],
};

const numbers = (text: string): number[] => [...text.matchAll(/\d+/g)].map(([found]) => Number(found));
const sorted = (all: Iterable<number>): number[] => [...all].toSorted((a, b) => a - b);

const lines = caseNames().flatMap((name) => read(`scenarios/${name}/trace.txt`).trim().split('\n'));

const logged = new Set(
  lines.flatMap((line) => {
    const found = / {2}\[([\d, ]+)\]$/.exec(line);
    return found ? numbers(found[1]!) : [];
  }),
);

/** Literal translations, and phrases that do not say who or what is meant. */
const TRANSLATED =
  /\b((?<!to )it is|(?<!so )it was|(some|no|every)body|whoever|goes? on|serves?|given? up|stands? still|stood by|by itself|by force|of its own|afresh|anew|can not|can't|is told|is to be|are to be|any more|is gone|is there|on the way)\b/i;

/** Events as a reader sees them, with all that the simulation fills in; faults, actions and refusals have tables of their own. */
const told = lines.filter((line) => !/^\S+ +(order|refused) /.test(line));

const never = [...read('docs/rules/unlogged-events.md').matchAll(/^\| ([\d, ]+) \|/gm)].flatMap(([, found]) =>
  numbers(found!),
);

describe('events', () => {
  it('given all that the logs can say, then a scenario has it, or a reason is given why none does', () => {
    expect(sorted([...logged, ...never])).toEqual(sorted(Object.values(KNOWN).flat()));
  });

  it('given all that an event writes into a log, then a scenario has it', () => {
    const written = Object.values(SIM_EVENTS).flatMap(({ event, resourceEvent }) => [
      event?.id,
      resourceEvent,
    ]);
    expect(written.filter((id) => id !== undefined && !logged.has(id))).toEqual([]);
  });

  it('given any text of an event, then it has no phrase that sounds translated', () => {
    const texts = [...Object.values(SIM_EVENTS).map(({ text }) => text), ...told];
    expect(texts.filter((text) => TRANSLATED.test(text))).toEqual([]);
  });

  it('given any event of a scenario, then all its words are filled in, and numbers agree with what they count', () => {
    expect(told.filter((line) => /\?|\b(undefined|null|NaN)\b/.test(line))).toEqual([]);
    expect(told.filter((line) => /(?<![\w.:])1 (?!is |was |has )[A-Za-z]+s\b/.test(line))).toEqual([]);
  });
});
