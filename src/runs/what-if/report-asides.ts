/** The facts of a history that are no outage: faults that are over, booting hosts, failed jobs and frozen I/O. */
import { causeOf } from '../../domain/outages/causes.ts';
import { titleIn } from '../../engine/answers/titles.ts';
import type { Fact } from '../../domain/facts.ts';
import type { Harm } from '../../domain/outages/report.ts';
import { MINUTE } from '../../domain/units.ts';
import { factOf } from '../../engine/kernel/history.ts';
import { nameIn } from '../../engine/checks/names.ts';
import { formatDuration } from '../../format/format.ts';
import { sumOf } from '../../format/numbers.ts';
import { diagnose, frozenIn } from '../../engine/answers/diagnosis/diagnose.ts';
import { momentText } from '../../engine/answers/moments.ts';
import type { World } from '../../engine/kernel/world.ts';
import { explainStall } from '../../domain/diagnosis/machine-text.ts';
import { wordsIn } from '../../engine/answers/diagnosis/words.ts';
import { sentences } from '../../domain/diagnosis/wording.ts';
import { withSeed } from '../../engine/engine.ts';

type Past = { world: World; facts: readonly Fact[] };

/** One that has come back is not over. */
export const pastFaultsIn = (world: World, faults: readonly Fact[]): string[] => {
  const active = new Set(Object.values(world.faults).map(({ because }) => because));
  const byText = Map.groupBy(faults, (it) => causeOf([it], titleIn(world))!.text);
  return [...byText].flatMap(([text, own]) => (own.some(({ id }) => active.has(id)) ? [] : text));
};

export const pastSiteLossesIn = ({ world, facts }: Past, harms: readonly Harm[]): string[] =>
  Array.from(
    Map.groupBy(
      facts.filter(({ data }) => data?.kind === 'siteLoss'),
      ({ ids }) => ids.site!,
    ),
    ([site, own]) =>
      own.length > 1 &&
      own.at(-1)!.kind === 'faultHealed' &&
      !harms.some(({ causes, circumstances = [] }) => [...causes, ...circumstances].includes(own.at(-2)!.id))
        ? `${nameIn(world)(site)} had no power for ${formatDuration(sumOf(own, ({ kind, at }) => (kind === 'faultHealed' ? at : -at)))}${own.length > 2 ? ' in all' : ''}`
        : '',
  ).filter(Boolean);

export const startingIn = ({ world, facts }: Past): string[] =>
  Object.values(world.hosts).flatMap(({ id, name, power, site }) => {
    const last =
      power.kind === 'booting' &&
      facts.findLast(
        ({ kind, ids, data }) =>
          (ids.host === id || (site && ids.site === site)) &&
          (kind === 'hostBooted' ||
            kind === 'hostStarted' ||
            ['nodePowerLoss', 'blueScreen', 'siteLoss'].includes(String(data?.kind))),
      );
    return last && last.kind !== 'hostBooted' && last.kind !== 'hostStarted' ? name : [];
  });

export const failedJobIn = ({ world, facts }: Past): string => {
  const failure = facts.findLast(
    ({ kind, cause }) =>
      kind === 'jobFailed' &&
      [
        'backupFailed',
        'updateStopped',
        'siteFailoverFailed',
        'maintenanceModeNotStarted',
        'nodeNotEvacuated',
      ].includes(factOf(world.history, cause)?.kind ?? ''),
  );
  const updating = Object.values(world.clusters).find(({ updateRun }) => updateRun);
  return sentences(
    failure && `${momentText(failure, world)}.`,
    updating && `The update of ${updating.name} is still running.`,
  );
};

const thawText = (world: World): string => {
  const [copy, frozen] = [withSeed(world, world.seed), [...frozenIn(world)]];
  copy.runUntil(world.now + MINUTE);
  const isUnharmed = frozen.every((vm) => !copy.world.vms[vm]?.outage) && frozenIn(copy.world).size === 0;
  return isUnharmed ? 'The I/O will continue automatically within a minute.' : '';
};

export const whyFrozen = (world: World): string => {
  const { stalled } = diagnose(world);
  if (stalled.length === 0) return '';
  const { reason, next } = explainStall(stalled[0], wordsIn(world), stalled.length > 1);
  const { blocker } = stalled[0];
  if (blocker.obstacle.kind === 'array' && blocker.obstacle.why === 'takeover')
    return sentences(reason, thawText(world));
  return sentences(reason, next);
};
