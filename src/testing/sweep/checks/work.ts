/** Checks the share of stopped work, the time until it resumes, and the picture's tiles and piles against the services. */
import { FIGURES } from '../../../simulation/domain/business-figures/figures.ts';
import { isServing } from '../../../simulation/domain/machines/vm-status.ts';
import { partsOf } from '../../../simulation/domain/services/parts.ts';
import type { MemberId } from '../../../simulation/domain/services/service.ts';
import type { ServiceStatus } from '../../../simulation/domain/services/status.ts';
import type { WorkStatus } from '../../../simulation/domain/services/work.ts';
import { MINUTE } from '../../../simulation/domain/units.ts';
import { answer } from '../../../simulation/engine/answers/queries.ts';
import { moneyIn } from '../../../simulation/engine/business/figures/figures.ts';
import { intervalsIn } from '../../../simulation/engine/business/services/states.ts';
import { fork, type Engine } from '../../../simulation/engine/engine.ts';
import { eventsSince } from '../../../simulation/engine/kernel/history.ts';
import { flowOf, PILE } from '../../../console/view-models/flow/flow.ts';
import { serviceTilesOf } from '../../../console/view-models/flow/service-tiles.ts';
import { consoleOf } from '../../../console/view-models/testing/datacenter.ts';
import { machineOfMember } from '../../../console/store/selectors/service-members.ts';
import { judged, skipped } from '../counts.ts';
import { disturbs, toleranceMs } from './countdowns.ts';

type Items = readonly ServiceStatus[];

export const WORK_KINDS = ['share of work', 'whole wait', 'end of a wait', 'tile', 'pile'];

const judge = (kind: string, isTrue: boolean, said: unknown): string[] =>
  judged(kind, isTrue ? [] : [`${kind}: ${JSON.stringify(said)}`]);

const isPriced = ({ users, workLostPercent, salesLostPercent }: ServiceStatus): boolean =>
  users * workLostPercent + salesLostPercent > 0;

/** A degraded service stops anything from none to all of its work. */
const ofShares = (
  { world }: Engine,
  { workStopped, salesStopped, wait }: WorkStatus,
  items: Items,
): string[] => {
  const staff = Math.max(
    Math.min(moneyIn(world).employees, FIGURES.employees.defaultValue) || 1,
    ...items.map((it) => (it.workLostPercent > 0 ? it.users : 0)),
  );
  const isBetween = (share: number, partOf: (service: ServiceStatus) => number) => {
    const [least, most] = [['Unavailable'], ['Unavailable', 'Degraded']].map(
      (states) =>
        1 - items.reduce((left, it) => (states.includes(it.state) ? left * (1 - partOf(it)) : left), 1),
    );
    return least - 1e-9 <= share && share <= most + 1e-9;
  };
  return judge(
    'share of work',
    isBetween(workStopped, (it) => (it.users * it.workLostPercent) / staff / 100) &&
      isBetween(salesStopped, (it) => it.salesLostPercent / 100) &&
      workStopped + salesStopped > 0 === (wait?.to === null),
    { workStopped, salesStopped, wait },
  );
};

/** Checks a wait's length: some users wait at every instant of it, and none just after it. */
const ofLength = ({ world }: Engine, { wait }: WorkStatus, items: Items): string[] => {
  if (!wait?.to) return skipped('no wait is over');
  if (world.services?.some(({ until }) => until !== undefined) || Object.keys(world.removed).length > 0)
    return skipped('a service may have ended');
  const reached = intervalsIn(world, 0, world.now, { contention: false })
    .filter(({ service, lost }) => lost > 0 && items.some((it) => it.name === service && isPriced(it)))
    .toSorted((a, b) => a.from - b.from)
    .reduce((end, { from, to }) => (from <= end ? Math.max(end, to) : end), wait.from);
  return judge('whole wait', reached === wait.to, { ...wait, reached });
};

const ofForecast = (engine: Engine, { wait }: WorkStatus): string[] => {
  if (!wait?.expectedTo) return skipped('no end is told');
  const { now, nextFact } = engine.world;
  const tolerance = toleranceMs(wait.expectedTo - now);
  const copy = fork(engine);
  const waitsAt = (at: number) => {
    copy.runUntil(at);
    return answer(copy, 'work', {}).wait?.to === null;
  };
  const isTrue = waitsAt(Math.max(now, wait.expectedTo - tolerance)) && !waitsAt(wait.expectedTo + tolerance);
  if (isTrue) return judged('end of a wait', []);
  if (eventsSince(copy.world.history, nextFact).some(disturbs))
    return skipped('later work or a failure changes the time');
  // Services reconnect only after an outage of a minute, and jitter decides on which side of that threshold an outage ends.
  if (
    copy.world.outages.past.some(({ from, to }) => to > now && Math.abs(to - from - MINUTE) <= toleranceMs(0))
  )
    return skipped('an outage lasts about a minute');
  return judge('end of a wait', false, { now, ...wait });
};

/** Whether a switch or site is down, a disaster has hit all hosts of the machine's site, or an array has the disks of a machine or their copy. */
const isInTheWay = (
  id: string,
  vm: string,
  { world: { networks, sites, hosts, arrays, luns, vms } }: Engine,
): boolean => {
  const isHit =
    hosts[vms[vm].lastHost].site === id &&
    Object.values(hosts).every(({ site, damage }) => site !== id || damage);
  if (!Object.hasOwn(arrays, id)) return isHit || (networks[id] ?? sites[id]).down;
  const own = vms[vm].luns.map((lun) => arrays[luns[lun].array]);
  return own.some((it) => it.id === id || it.replication?.to === id || arrays[id].replication?.to === it.id);
};

/** Whether a member of a service answers. One that was deleted or never started does not. */
const answers = (id: string, { world: { vms, guestClusters, servers, sites, now } }: Engine): boolean => {
  if (Object.hasOwn(guestClusters, id)) return guestClusters[id].outage === null;
  const server = Object.values(servers).find((it) => it.id === id || it.vm === id);
  if (server?.stopped.length) return false;
  if (server?.vm === null)
    return server.reachableAt <= now && !server.damage && !(server.site && sites[server.site].down);
  const vm = server?.vm ?? id;
  return Object.hasOwn(vms, vm) && isServing(vms[vm]) && vms[vm].outage === null;
};

/**
 * Returns the members other than the cause at which the users of a service may pile up. They belong to the service of
 * the cause, which is not split, and to a part of it in which no machine answers. There are two cases:
 *
 * - The part is that of the cause. Its machines stand in for each other, so the first to return ends the wait.
 * - All machines of the part have lost their files. The return of the cause then ends no wait.
 */
const alsoAwaited = (engine: Engine, items: Items, { name, trouble }: ServiceStatus): MemberId[] => {
  const { vms, servers } = engine.world;
  const machineOf = (id: string | null) =>
    (id !== null && Object.hasOwn(servers, id) && servers[id].vm) || id;
  const isCause = (id: MemberId) => machineOf(id) === machineOf(trouble!.member);
  const needed = new Set([name]);
  for (const one of needed)
    for (const { service } of items.find((it) => it.name === one)?.needs ?? []) needed.add(service);
  return items
    .filter((it) => needed.has(it.name) && !it.split && it.machines.some(isCause))
    .flatMap(partsOf)
    .filter((part) => !part.some((id) => answers(id, engine)))
    .filter((part) => part.some(isCause) || part.every((id) => vms[id]?.loss))
    .flat();
};

const ofPicture = (engine: Engine, { services }: WorkStatus, items: Items): string[] => {
  const state = consoleOf(engine).state();
  const { tables } = state;
  const tiles = serviceTilesOf(services, state, { count: 6, isPlain: false });
  const { ways } = flowOf(state, tiles, [...tables.hosts.keys()]);
  return tiles.flatMap(({ key, tone, people, waiting, label, services: own }) => {
    const listed = own.map(({ name }) => items.find((it) => it.name === name)!);
    const down = listed.filter((it) => it.state === 'Unavailable');
    const piles = ways.filter((way) => way.tile === key && way.tone === 'error');
    const isAtCause = (service: ServiceStatus) => {
      const { name, trouble, machines } = service;
      const isReconnecting = own.find((it) => it.name === name)!.awaited?.reconnectsAt;
      const ends = (
        isReconnecting ? machines : [trouble!.member, ...alsoAwaited(engine, items, service)]
      ).map((id) => (id && machineOfMember(tables, id)) ?? null);
      const known = ends.map((id) => (id && tables.vms.has(id) ? id : null));
      return piles.some(({ vm }) => known.includes(vm));
    };
    return [
      ...judge(
        'tile',
        listed.every((it) => label.includes(`${it.name}: ${it.state}`)) &&
          (tone === 'ok' || tone === 'good') === listed.every((it) => it.state === 'Available') &&
          (down.length === 0 || tone === 'error') &&
          (down.every(({ sessions }) => sessions === 0) || waiting > 0) &&
          own.every(({ isSlow }, i) => !isSlow || listed[i].state === 'Degraded') &&
          waiting <= people &&
          people > 0 === listed.some(({ sessions }) => sessions > 0),
        { label, tone, people, waiting },
      ),
      ...(piles.length + down.length === 0
        ? []
        : judge(
            'pile',
            tone === 'error' &&
              down.every(isAtCause) &&
              piles.every(({ to, vm }) => to === vm || isInTheWay(to!, vm!, engine)) &&
              piles.some(({ piled }) => piled > 0) === waiting > 0 &&
              piles.every(({ piled }) => piled <= Math.min(PILE.max, PILE.perPerson * people)),
            { label, piles },
          )),
    ];
  });
};

export const untrueWork = (engine: Engine): string[] => {
  const [work, { items }] = [answer(engine, 'work', {}), answer(engine, 'services', {})];
  return [
    ...ofShares(engine, work, items),
    ...ofLength(engine, work, items),
    ...ofForecast(engine, work),
    ...ofPicture(engine, work, items),
  ];
};
