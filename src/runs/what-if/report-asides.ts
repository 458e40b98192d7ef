/** The facts of a history that are no outage: faults that are over, booting hosts, failed jobs and frozen I/O. */
import { causeOf } from '../../domain/outages/causes.ts';
import { titleIn } from '../../engine/answers/titles.ts';
import type { Fact } from '../../domain/facts.ts';
import type { Report } from '../../domain/outages/report.ts';
import { MINUTE } from '../../domain/units.ts';
import { factOf } from '../../engine/kernel/history.ts';
import { diagnose, frozenIn } from '../../engine/answers/diagnosis/diagnose.ts';
import { momentText } from '../../engine/answers/moments.ts';
import type { World } from '../../engine/kernel/world.ts';
import { explainStall } from '../../domain/diagnosis/machine-text.ts';
import { wordsIn } from '../../engine/answers/diagnosis/words.ts';
import { sentences, verbsFor } from '../../domain/diagnosis/wording.ts';
import { withSeed } from '../../engine/engine.ts';
import { repairBefore } from './report-endings.ts';
import { faultOf } from '../../domain/outages/outage-cause.ts';
import { OF_PARTS } from './report-warnings.ts';
import { hostAbsence } from '../../engine/checks/absence.ts';
import { absencesIn } from '../../engine/answers/absences.ts';
import { nameIn } from '../../engine/checks/names.ts';
import { joinedObstacle, obstacleKey } from '../../domain/diagnosis/alike-obstacles.ts';
import { warningsIn } from '../../engine/answers/diagnosis/warnings/warnings.ts';
import { lacksDirectory } from './report-next-loss.ts';
import { witnessBackAt } from '../../engine/answers/comebacks.ts';
import { listed } from '../../domain/text/listed.ts';
import { bootOf } from '../../engine/answers/chronicle-lanes.ts';

type Past = { world: World; facts: readonly Fact[] };

/** One that has come back is not over. */
export const pastFaultsIn = ({ world, facts }: Past): Report['pastFaults'] => {
  const active = new Set(Object.values(world.faults).map(({ because }) => because));
  const byText = Map.groupBy(facts.filter(faultOf), (it) => causeOf([it], titleIn(world))!.text);
  return [...byText].flatMap(([text, own]) =>
    own.some(({ id }) => active.has(id))
      ? []
      : own.map((it, i) => {
          const [kind, repair] = [faultOf(it), repairBefore([], it, facts)];
          // A site is of use only once one of its hosts has booted.
          const end =
            kind === 'siteLoss' && Object.values(world.hosts).some(({ site }) => site === it.ids.site)
              ? bootOf(world, it, facts)
              : repair;
          return {
            event: it.id,
            at: it.at,
            text: i > 0 ? `${text} again` : text,
            ms: end ? end.at - it.at : null,
            isOffline: repair !== undefined && witnessBackAt(world, repair, facts) === Infinity,
            isReplaced: ['driveFailure', 'nicFailure', 'controllerFailover'].includes(kind!),
            isSite: kind === 'siteLoss',
            isMinor: Boolean(it.ids.vm) || OF_PARTS.has(kind),
          };
        }),
  );
};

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

const ABSENT = {
  off: 'shut down',
  paused: 'paused',
  maintenance: 'in maintenance mode',
  evicted: 'been evicted',
};

/** One clause for each state, with the latest absence of each host. */
export const absentIn = ({ world, facts }: Past): string[] => {
  const lasting = absencesIn(world, facts).filter(
    ({ end, why, host }) =>
      !end &&
      !(why === 'paused' && world.nodes[world.hosts[host].node!].phase.kind !== 'active') &&
      hostAbsence(world, host) === (why === 'off' ? 'shutDown' : null),
  );
  const states = new Map(
    lasting.map(({ host, why }) => [
      host,
      why === 'paused' && world.hosts[host].maintenance ? 'maintenance' : why,
    ]),
  );
  return [
    ...Array.from(
      Map.groupBy(states.keys(), (host) => states.get(host)!),
      ([why, hosts]) =>
        `${listed(hosts.map(nameIn(world)), 3)} ${verbsFor(hosts.length, {})[why === 'evicted' ? 'has' : 'is']} ${ABSENT[why]}`,
    ),
    ...warningsIn(world).flatMap((it) =>
      lacksDirectory(it) ? `${nameIn(world)(it.host)} cannot rejoin the cluster` : [],
    ),
    ...warningsIn(world).flatMap((it) =>
      (it.kind === 'restarting' ||
        (it.kind === 'booting' && !startingIn({ world, facts }).includes(nameIn(world)(it.host)))) &&
      !states.has(it.host)
        ? `${nameIn(world)(it.host)} is ${it.kind}`
        : [],
    ),
  ];
};

export const failedJobIn = ({ world, facts }: Past): Pick<Report, 'failedJob' | 'failedJobAt'> => {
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
  const failed = updating?.updateRun!.cau?.failed ?? [];
  const warnings = updating ? warningsIn(world) : [];
  const waits = warnings.some(
    (it) =>
      it.kind === 'updating' &&
      warnings.some((pool) => pool.kind === 'pool' && pool.why === 'stale' && pool.hosts.includes(it.host)),
  );
  const failedJob = sentences(
    failure && `${momentText(failure, world)}.`,
    updating &&
      `The update of ${updating.name} is ${waits ? 'waiting until the storage pool is repaired' : 'still running'}${failed.length > 0 ? `, and has failed for ${listed(failed.map(nameIn(world)), 3)}` : ''}.`,
  );
  return { failedJob, failedJobAt: failure?.at };
};

const thawText = (world: World): string => {
  const [copy, frozen] = [withSeed(world, world.seed), [...frozenIn(world)]];
  copy.runUntil(world.now + MINUTE);
  const isUnharmed = frozen.every((vm) => !copy.world.vms[vm]?.outage) && frozenIn(copy.world).size === 0;
  return isUnharmed ? 'The I/O will continue automatically within a minute.' : '';
};

export const whyFrozen = (world: World): string => {
  const stalled = diagnose(world).stalled.toSorted((a, b) => b.vms.length - a.vms.length);
  if (stalled.length === 0) return '';
  const [{ blocker, pauses, mayRedirect }] = stalled;
  const alike = stalled.filter(
    (it) =>
      it.pauses === pauses &&
      it.mayRedirect === mayRedirect &&
      obstacleKey(it.blocker.obstacle) === obstacleKey(blocker.obstacle),
  );
  const { reason, next } = explainStall(
    {
      ...stalled[0],
      vms: alike.flatMap(({ vms }) => vms),
      until: Math.min(...alike.map(({ until }) => until)),
      blocker: {
        ...blocker,
        obstacle: joinedObstacle(alike.map((it) => it.blocker.obstacle)),
        hosts: [...new Set(alike.flatMap((it) => it.blocker.hosts))],
      },
    },
    wordsIn(world),
    alike.length < stalled.length,
  );
  if (blocker.obstacle.kind === 'array' && blocker.obstacle.why === 'takeover')
    return sentences(reason, thawText(world));
  return sentences(reason, next);
};
