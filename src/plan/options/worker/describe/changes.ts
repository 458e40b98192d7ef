/** Lists how an option differs from today. Where nothing is owned, everything that it buys is a change. */
import {
  type ScenarioStore,
  storesOf,
  keepDaysOf,
  DEFAULT_STORE,
} from '../../../../simulation/domain/backup/stores.ts';
import { listed, capitalizeFirst } from '../../../../simulation/domain/text/listed.ts';
import { storeKindOf, isStoreOf } from '../../../../simulation/domain/backup/store-kinds.ts';
import type { OptionContext } from './context.ts';
import type { OptionSketch, OptionChange } from '../../model/option.ts';
import { inSiteText, hardwareChangesOf } from './hardware-changes.ts';
import { formatQuantity } from '../../../../lib/format/format.ts';
import { targetText } from '../../../../simulation/domain/targets/time-text.ts';
import { same } from '../../../../lib/same.ts';
import { sparesIn } from '../../../bill/worker/protection-lines.ts';
import { MEMORY_SHARES } from '../../../risks/worker/candidates.ts';
import type { ChangeKind } from '../../../../simulation/domain/replay/changes.ts';
import { fixCandidateText } from '../../../risks/model/risk-text.ts';
import { evidenceFixText } from '../../../risks/model/evidence-text.ts';
import type { ScenarioHost, Scenario } from '../../../../simulation/domain/scenario.ts';
import { sumOf } from '../../../../lib/format/numbers.ts';
import { billRowsOf } from '../../../bill/model/entries.ts';

type StoreWords = { phrase: string; short: string; reason: string };

const wordsFor = (store: ScenarioStore, isAway: boolean, isEarly: boolean): StoreWords => {
  const media = isEarly ? 'tapes' : 'rotated disks';
  const survives = (isSafe: boolean) =>
    listed([...(isAway ? ['a fire'] : []), ...(isSafe ? ['ransomware'] : [])]) || 'the loss of the storage';
  const isImmutable = store.protection === 'immutable';
  return {
    nas: {
      phrase: 'a NAS',
      short: isAway ? 'NAS off site' : 'NAS',
      reason: `A backup survives ${survives(false)}.`,
    },
    immutable: {
      phrase: 'an immutable backup server',
      short: 'immutable backup',
      reason: `The last backup survives ${survives(true)}.`,
    },
    offline: {
      phrase: isAway ? `${media}, kept off site` : media,
      short: isAway ? `${media} off site` : media,
      reason: `All but the newest survive ${survives(true)}.`,
    },
    cloud: {
      phrase: isImmutable ? 'an immutable cloud backup' : 'a cloud backup',
      short: 'cloud backup',
      reason: `The last backup survives ${survives(isImmutable)}.`,
    },
    provider: {
      phrase: 'a provider that runs the machines',
      short: 'provider',
      reason: 'After a disaster, they start there from a recent copy.',
    },
  }[storeKindOf(store)];
};

const ofNewStores = ({ setup, today, baseline }: OptionContext, sketch: OptionSketch): OptionChange[] =>
  storesOf(setup).flatMap((store) => {
    if (isStoreOf(baseline.owned && today, store)) return [];
    const isAway = store.site ? store.site !== sketch.sites[0].name : store.outside === true;
    const { phrase, ...words } = wordsFor(store, isAway, baseline.pricing.basis.priceYear === 2008);
    const placed = phrase + inSiteText(store.site, sketch);
    return { ...words, title: `Add ${placed}`, phrase: placed, parts: [store.name] };
  });

const ofStoreSettings = (store: ScenarioStore, { today }: OptionContext): OptionChange[] => {
  const { name, keepWeekly = 0, logs, runsMachines, everyHours = 24 } = store;
  const was = isStoreOf(today, store) ? storesOf(today).find((it) => it.name === name) : undefined;
  const settingsOf = (it: ScenarioStore) => [
    // A first further site gives the present one its name.
    today.sites && it.site,
    keepDaysOf(it),
    it.keepMonthly ?? 0,
    it.restoreMBs ?? DEFAULT_STORE.restoreMBs,
    it.machines?.length,
    it.protection ?? 'online',
  ];
  return [
    keepWeekly > (was?.keepWeekly ?? 0) && {
      title: `Keep ${formatQuantity(keepWeekly, 'weekly point')} in ${name}`,
      reason: 'One of them is older than a break-in.',
    },
    was &&
      everyHours !== (was.everyHours ?? 24) && {
        title: `Back up to ${name} every ${targetText(everyHours * 60)}`,
        reason: 'Less work is lost with the newest backup.',
      },
    logs &&
      !was?.logs && {
        title: `Back up the logs of ${listed(logs.machines)} to ${name}`,
        reason: `The databases lose at most ${targetText(logs.everyMinutes)} of work.`,
      },
    runsMachines === 'onHosts' &&
      was &&
      !was.runsMachines && {
        title: `Let ${name} run machines from backups`,
        reason: 'They start before they are copied back.',
      },
    was &&
      !same(settingsOf(store), settingsOf(was)) && { title: `Change the settings of ${name}`, reason: '' },
  ].flatMap((it) => (it ? { ...it, parts: [name] } : []));
};

const ofSpares = ({ setup, today }: OptionContext): OptionChange[] => {
  const names = sparesIn(setup, today);
  return names.length > 0
    ? [
        {
          title: `Keep a spare for ${listed(names)} off site`,
          reason: 'Nobody waits for a delivery.',
          parts: [],
          short: 'spares',
        },
      ]
    : [];
};

const ofDomain = ({ setup, kept }: OptionContext): OptionChange[] =>
  setup.hosts.flatMap(({ name, inDomain }) =>
    inDomain === false && kept.get(name)?.inDomain !== false
      ? {
          title: `Keep ${name} outside the domain`,
          reason: 'Ransomware does not reach its replicas.',
          parts: [name],
        }
      : [],
  );

/** The sketch already shows what these do. */
const DRAWN = new Set<string>([
  'oneMoreNode',
  'oneNodeLess',
  'replicaSite',
  'standbyHost',
  'replicas',
  'memory',
  'answer',
  ...Object.keys(MEMORY_SHARES),
]);

const reasonFor = (kind: ChangeKind | 'mend'): string => {
  if (kind === 'mend') return 'The files show that this keeps machines from restarting.';
  return kind === 'shorterIsolation' ? 'The machines of a lost host restart sooner.' : '';
};

/** VMware has no resiliency period, but its HA may be off. */
const ofFixes = ({ fixes, stays, today, setup }: OptionContext): OptionChange[] => {
  const changes = fixes
    .flatMap((it) => it.changes)
    .filter(({ kind }) => !DRAWN.has(kind) && !(stays && kind === 'shorterIsolation'));
  const mends = fixes.flatMap((it) => it.fixes ?? []).filter(({ kind }) => kind === 'mend');
  const off = stays
    ? (today.evidence ?? []).filter(
        ({ topic }) =>
          (topic === 'ha-off' || topic === 'monitoring-off') &&
          !setup.evidence?.some((it) => it.topic === topic),
      )
    : [];
  return [
    ...Array.from(
      Map.groupBy(changes, ({ kind }) => kind),
      ([kind, alike]) => ({ kind, text: fixCandidateText({ repairs: false, changes: alike }) }),
    ),
    ...mends.map((it) => ({
      kind: 'mend' as const,
      text: fixCandidateText({ repairs: false, changes: [], fixes: [it] }),
    })),
    ...off.map((it) => ({ kind: 'mend' as const, text: evidenceFixText(it) })),
    ...(fixes.some(({ repairs }) => repairs)
      ? [{ kind: 'mend' as const, text: 'everything repaired and back in service' }]
      : []),
  ].map(({ kind, text }) => ({ title: capitalizeFirst(text), reason: reasonFor(kind), parts: [] }));
};

const ofClusters = ({ setup, today, kept }: OptionContext): OptionChange[] => {
  const isNodeOf = ({ clusters }: Scenario, host: string) =>
    clusters.some(({ nodes }) => nodes.includes(host));
  const formed = setup.clusters.flatMap(({ name, nodes }) => {
    const joining = nodes.filter((it) => kept.has(it) && !isNodeOf(today, it));
    return joining.length > 0
      ? {
          title: `Join ${listed(joining)} in ${name}`,
          reason: 'A cluster restarts the machines of a failed host.',
          parts: [],
          short: 'cluster',
        }
      : [];
  });
  const isGivenUp =
    kept.size > 0 && setup.clusters.length === 0 && today.clusters.some(({ nodes }) => nodes.length > 1);
  return isGivenUp
    ? [
        {
          title: 'Give up the cluster, and use local disks',
          reason: 'Our targets allow waiting for a repair.',
          parts: [],
          short: 'no cluster',
        },
      ]
    : formed;
};

/** A design that is built anew has no fix that names its switches. */
const ofSwitches = ({ bill, fixes, owned }: OptionContext): OptionChange[] => {
  const count = sumOf(billRowsOf(bill), ({ label, quantity }) => (label === 'Switch' ? quantity : 0));
  const isNamed = fixes.some(({ changes }) => changes.some(({ kind }) => kind === 'secondSwitch'));
  return owned && count > 0 && !isNamed
    ? [
        {
          title: `Add ${count > 1 ? `${count} switches` : 'a switch'}`,
          reason: 'The hosts need them for their networks.',
          parts: [],
        },
      ]
    : [];
};

/** Setup can change more than the other changes tell. */
export const otherEditsOf = ({ setup, kept, fixes }: OptionContext): OptionChange[] => {
  const wiring = ({ nics }: ScenarioHost) => nics.map(({ network }) => network);
  const isRewired = setup.hosts.some(
    (it) => kept.has(it.name) && !same(wiring(it), wiring(kept.get(it.name)!)),
  );
  return isRewired && fixes.every(({ changes }) => changes.length === 0)
    ? [{ title: 'Cable the hosts anew', reason: '', parts: [] }]
    : [];
};

export const optionChangesOf = (context: OptionContext, sketch: OptionSketch): OptionChange[] => {
  const { added, retired } = hardwareChangesOf(context, sketch);
  const settings =
    context.setup === context.today
      ? []
      : [
          ...storesOf(context.setup).flatMap((it) => ofStoreSettings(it, context)),
          ...ofSpares(context),
          ...ofFixes(context),
          ...ofSwitches(context),
          ...ofClusters(context),
        ];
  return [...added, ...ofNewStores(context, sketch), ...ofDomain(context), ...settings, ...retired];
};

export const captionOf = (changes: readonly OptionChange[]): string => {
  const shorts = [...new Set(changes.flatMap(({ short }) => short ?? []))];
  if (shorts.length === 0) return changes.length > 0 ? 'Other settings' : 'The same as today';
  return capitalizeFirst(listed(shorts, Infinity));
};

export const todayCaptionOf = ({ sites, outside }: OptionSketch): string => {
  const stores = [...sites.flatMap((it) => it.stores), ...outside];
  const [shared, backups] = [true, false].map((is) =>
    stores.filter(({ kind }) => (kind === 'array' || kind === 'pool') === is),
  );
  return listed([
    formatQuantity(
      sumOf(sites, ({ hosts }) => hosts.length),
      'host',
    ),
    ...shared.slice(0, 1).map(({ kind }) => (kind === 'pool' ? 'mirrored drives' : 'array')),
    ...(backups.length > 0 ? [formatQuantity(backups.length, 'store')] : []),
  ]);
};
