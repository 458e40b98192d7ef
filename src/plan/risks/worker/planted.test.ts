import { expect, it } from 'vitest';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import type { Analysis } from '../model/analysis.ts';
import type { FixCandidate } from '../../../simulation/domain/replay/applied-change.ts';
import { risksHeadlineOf } from '../model/headline.ts';
import { questionsOf } from '../model/in-risks.ts';
import { verdictsOf } from '../model/verdicts.ts';
import { fixFor, otherWeaknesses, groupedRisks } from '../model/risk-text.ts';
import { diceOf, type Dice } from '../../../simulation/engine/testing/dice.ts';
import { ATTRIBUTES } from '../../import/inventory/forms/testing/whole-sheets.ts';
import type { OpenFact } from '../../inventory-facts/model/fact.ts';
import { sampleSize } from '../../../testing/sample-size.ts';
import { singlesOf } from './testing/analyze.ts';
import {
  collected,
  designOf,
  importOf,
  wholeExport,
  sharedVolume,
  withApplied,
  type Site,
  type VmwareSite,
} from './testing/inventories.ts';

/** No host is more than 40 % full, so any other one can take all of its machines. */
const soundSite = ({ below, pick }: Dice, count = 2 + below(3)): Site => {
  const [hosts, hostSize] = [Array.from({ length: count }, (_, i) => `host${i + 1}`), pick([64, 128, 384])];
  const guests = hosts.flatMap((host) =>
    Array.from({ length: 1 + below(3) }, (_, i) => ({
      name: `${host}-vm${i}`,
      host,
      size: 1 + below(hostSize / 8),
    })),
  );
  return { hosts, hostSize, guests };
};

/** With all columns of an old or a new version, and some custom attributes. */
const vmware = ({ roll }: Dice, site: VmwareSite, edit?: Parameters<typeof wholeExport>[1]) =>
  wholeExport(site, edit, { isOld: roll() < 0.25, attributes: ATTRIBUTES.filter(() => roll() < 0.2) });
const either = (dice: Dice, site: Site) => (dice.roll() < 0.5 ? vmware(dice, site) : [collected(site)]);

const withDisk = (site: Site, place: number, on: string[]): Site => ({
  ...site,
  guests: site.guests.with(place, { ...site.guests[place], on }),
});

const unassured = (cause: string): RegExp => new RegExp(`^(?!.*Survives).*${cause}`);

/** Each returns its files, and the words that name its cause. */
const PLANTS: Record<string, (dice: Dice) => [files: string[], cause: RegExp]> = {
  capacity: (dice) => {
    const site = soundSite(dice);
    // With 60 %, no host has room for the machine of another one. With 120 %, none has room for its own.
    const each = dice.pick([[1], [1, 2]]);
    const guests = site.hosts.flatMap((host) =>
      each.map((i) => ({ name: `${host}-big${i}`, host, size: Math.ceil(site.hostSize * 0.6) })),
    );
    return [
      either(dice, { ...site, guests }),
      each.length > 1 ? /Does not fit on Hyper-V/ : /too little memory/,
    ];
  },
  'HA off': (dice) => [
    vmware(dice, { ...soundSite(dice), isHaOn: false }),
    /Does not survive .* VMware HA is off/,
  ],
  'host monitoring off': (dice) => [
    vmware(dice, soundSite(dice), ({ vCluster }) => (vCluster[0]['Host monitoring'] = 'disabled')),
    /Does not survive .* Host monitoring is off/,
  ],
  'port group': (dice) => {
    const site = soundSite(dice);
    const place = dice.below(site.guests.length);
    const { name, host } = site.guests[place];
    const files = vmware(dice, site, ({ vNetwork, vPort }) => {
      vNetwork[place].Network = 'DMZ';
      vPort.push({ Host: host, 'Port Group': 'DMZ' });
    });
    return [files, new RegExp(`loss of ${host}\\. ${name} needs the port group DMZ`)];
  },
  'share on a node': (dice) => {
    const site = soundSite(dice);
    const [place, server] = [dice.below(site.guests.length), dice.pick(site.hosts)];
    return [
      [collected(withDisk(site, place, [`\\\\${server.toUpperCase()}\\vms`]))],
      new RegExp(`loss of ${server}\\. ${site.guests[place].name} has a file on .* down with ${server}`),
    ];
  },
  witness: (dice) => [
    [collected({ ...soundSite(dice), witness: dice.pick(['Failed', 'Offline']) })],
    /The witness has failed/,
  ],
  'local disk': (dice) => {
    const site = soundSite(dice);
    const place = dice.below(site.guests.length);
    const { name, host } = site.guests[place];
    const files =
      dice.roll() < 0.5
        ? vmware(dice, {
            ...withDisk(site, place, dice.pick([['gold', 'own'], ['own']])),
            stores: { own: [host] },
          })
        : [collected({ ...withDisk(site, place, ['D:']), settings: { ClusterDrives: 'Q:' } })];
    return [files, new RegExp(`${name} (has a file|is) on (own|D:), which only ${host} reaches`)];
  },
  'datastore reach': (dice) => {
    const site = soundSite(dice);
    const place = dice.below(site.guests.length);
    const { name, host } = site.guests[place];
    const files = vmware(dice, { ...withDisk(site, place, ['iron']), stores: { iron: [host, 'elsewhere'] } });
    return [files, new RegExp(`loss of ${host}\\. ${name} is on iron, which .* not reach`)];
  },
  'dead path': (dice) => {
    const site = soundSite(dice);
    const deadPathOn = dice.pick(site.hosts);
    return [vmware(dice, { ...site, deadPathOn }), new RegExp(`${deadPathOn} has a dead storage path`)];
  },
  'no working path': (dice) => {
    const site = soundSite(dice);
    const noPathOn = dice.pick(site.hosts);
    return [vmware(dice, { ...site, noPathOn }), unassured(`${noPathOn} has no working storage path`)];
  },
  'no working adapter': (dice) => {
    const site = soundSite(dice);
    const noUplinkOn = dice.pick(site.hosts);
    return [[collected({ ...site, noUplinkOn })], unassured(`${noUplinkOn} has no working adapter`)];
  },
  'failed volume': (dice) => [
    [collected({ ...soundSite(dice), volumes: [sharedVolume(dice.pick(['Failed', 'Offline']))] })],
    unassured('on Gold, which is not accessible'),
  ],
  'network down': (dice) => {
    const networks = [
      { Name: 'Office', State: dice.pick(['Down', 'Partitioned']), Role: 'ClusterAndClient', Metric: 1 },
    ];
    return [[collected({ ...soundSite(dice), parts: { networks } })], unassured('network Office is not up')];
  },
  'missing host': (dice) => {
    const site = soundSite(dice);
    const host = dice.pick(site.hosts);
    return [
      vmware(dice, { ...site, unlisted: [host] }),
      new RegExp(`run on ${host}, which the list of hosts lacks`),
    ];
  },
};

/** The questions about what exists today, as opposed to the design of a Hyper-V cluster that replaces it. */
const GUESSED = /^(switches|paths|array|directory|volumes|guest|processors|isolation|host-size .*)$/;

/** The same files with other guesses: they are given as answers, and the marks of that are removed. */
const withOtherGuesses = async (
  { pick }: Dice,
  files: string[],
  questions: readonly OpenFact[],
): Promise<Scenario> => {
  const other = (it: OpenFact) =>
    'options' in it
      ? pick(it.options.filter(([value]) => value !== it.value).concat(it.options))[0]
      : pick([4, 8, 16]);
  const answers = questions.flatMap((it) => (GUESSED.test(it.key) ? [[it.key, other(it)] as const] : []));
  const { scenario } = await designOf(files, Object.fromEntries(answers));
  return {
    ...scenario,
    assumptions: scenario.assumptions!.map((assumption) => ({ ...assumption, answered: false })),
  };
};

const remedyOf = (analysis: Analysis): FixCandidate => {
  const [point, weakness] = [groupedRisks(analysis).known.at(0), otherWeaknesses(analysis).at(0)];
  if (point ?? weakness) return point ? point.remedy!.found! : fixFor(weakness!);
  return {
    repairs: false,
    changes: [],
    fixes: [{ kind: 'answer', assumption: questionsOf(analysis)[0].assumption, isYes: true }],
  };
};

const expectSound = (analysis: Analysis): void => {
  expect(risksHeadlineOf(analysis).replaceAll(/Main [^:]+: /g, '')).toMatch(
    /^(Survives the loss of any one host\. ?){1,2}$/,
  );
  expect([groupedRisks(analysis).known, otherWeaknesses(analysis)]).toEqual([[], []]);
  expect(verdictsOf(analysis).every(({ survives }) => survives)).toBe(true);
};

const KINDS = Object.keys(PLANTS);
const CASES = Array.from({ length: sampleSize(1, 40) * KINDS.length }, (_, i) => [
  KINDS[i % KINDS.length],
  `planted-${i}`,
]);

it.each(CASES)(
  'given %s planted by %s, then the headline names it whatever is assumed, and its remedy removes it',
  async (kind, seed) => {
    const dice = diceOf(seed);
    const [files, cause] = PLANTS[kind](dice);
    const { scenario, analysis, review } = await importOf(files);
    expect(risksHeadlineOf(analysis)).toMatch(cause);
    expect(risksHeadlineOf(singlesOf(await withOtherGuesses(dice, files, review.questions)))).toBe(
      risksHeadlineOf(analysis),
    );
    expectSound(withApplied(scenario, remedyOf(analysis)).analysis);
  },
);

it.each(CASES.slice(0, sampleSize(5, CASES.length)).map(([, seed]) => seed))(
  'given a sound inventory from %s, then its headline has no weakness, whatever is assumed',
  async (seed) => {
    const dice = diceOf(seed);
    const files = either(dice, soundSite(dice));
    const { analysis, review } = await importOf(files);
    expectSound(analysis);
    expect(risksHeadlineOf(singlesOf(await withOtherGuesses(dice, files, review.questions)))).toBe(
      risksHeadlineOf(analysis),
    );
  },
);
