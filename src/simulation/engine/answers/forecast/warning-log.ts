/** Logs the warnings that the Overview would show during a play. */
import { overCommittedLine, spaceLeftText } from '../../../domain/diagnosis/reserve-text.ts';
import { warningLine } from '../../../domain/diagnosis/warning-text.ts';
import { objectOf, type Warning } from '../../../domain/diagnosis/warnings.ts';
import type { PredictedWarning } from '../../../domain/forecasts/forecast.ts';
import type { AnyId, ClusterId } from '../../../domain/ids.ts';
import { SECOND, type SimMs } from '../../../domain/units.ts';
import { overCommittedIn } from '../../checks/memory-reserve.ts';
import { readAll } from '../../kernel/small-tables.ts';
import type { World } from '../../kernel/world.ts';
import type { Engine } from '../../wiring/core.ts';
import { clustersWithProblems } from '../diagnosis/clusters.ts';
import { updateSuspects, suspectsIn, type Suspects } from '../diagnosis/suspects.ts';
import { warningsAmong } from '../diagnosis/warnings/warnings.ts';
import { textContextIn } from '../diagnosis/text-context.ts';

/** One row of the Overview. `claims` has a key for each statement about one object, since rows merge and split. */
export type WarningLogLine = ReturnType<typeof warningLine> &
  Pick<PredictedWarning, 'kind' | 'about'> & { claims: string[] };

/** The lines from `at` until the next entry. */
export type WarningLogEntry = { at: SimMs; lines: WarningLogLine[]; claims: ReadonlySet<string> };

const kindOf = (it: Warning): string =>
  'why' in it ? `${it.kind}/${it.why}` : 'how' in it ? `${it.kind}/${it.how}` : it.kind;

const subjectsOf = (it: Warning): AnyId[] => {
  if (it.kind === 'pool')
    return ['stale', 'rebuilding', 'suspended'].includes(it.why) ? it.hosts : it.volumes;
  if (it.kind === 'replica') return it.vms;
  return 'luns' in it ? it.luns : 'hosts' in it ? it.hosts : [objectOf(it)];
};

/**
 * Returns the details that make a warning new although its subject already has one of that kind, such as another host
 * that loses a LUN.
 */
const extentOf = (it: Warning): readonly (string | number)[] => {
  if (it.kind === 'lunAccess' && it.hosts.length > 0) return it.hosts;
  if (it.kind === 'pool' && it.why === 'degraded') return it.hosts;
  return [it.kind === 'drivesOut' ? it.count : it.kind === 'noLink' ? it.network : ''];
};

export const warningLineOf = (world: World, it: Warning): WarningLogLine => {
  const [kind, about] = [kindOf(it), [...subjectsOf(it)]];
  const claims = about.flatMap((id) => extentOf(it).map((extent) => `${kind} ${id} ${extent}`));
  return { ...warningLine(it, textContextIn(world)), kind, about, claims };
};

/**
 * Warnings not worth listing: the button already says that a host loses power or stops its service, and every returning
 * host boots and joins.
 */
const isObvious = (it: Warning): boolean =>
  it.kind === 'noPower' ||
  it.kind === 'serviceStopped' ||
  (it.kind === 'booting' && it.after === null) ||
  (it.kind === 'joining' && it.obstacle === null);

const secondOf = (at: SimMs): number => Math.floor(at / SECOND);

/**
 * Creates a log whose `observe` appends to `entries`. It works incrementally, and diagnoses only the last instant of
 * each second.
 */
export const warningLog = () => {
  const entries: WarningLogEntry[] = [];
  let suspects: Suspects | undefined;
  let last: string | undefined;
  const observe = (engine: Engine, isLast: boolean): void => {
    const { world } = engine;
    if (!isLast && suspects && secondOf(engine.nextAt() ?? Infinity) === secondOf(world.now)) return;
    const { changed, events } = engine.takeChanges();
    if (suspects && events.length === 0 && Object.values(changed).every(({ length }) => length === 0)) return;
    if (suspects) updateSuspects(suspects, world, changed);
    else suspects = suspectsIn(world);
    // Skip the virtual machines if none has a replica to warn about, since thousands may be down.
    if (!world.nextId.replica) suspects.vms.clear();
    const lines = warningsAmong(world, suspects, clustersWithProblems(world))
      .flatMap((it) => (isObvious(it) ? [] : warningLineOf(world, it)))
      .filter(({ severity }) => severity !== 'note');
    const claims = lines.flatMap((line) => line.claims);
    if (claims.join() !== last) entries.push({ at: world.now, lines, claims: new Set(claims) });
    last = claims.join();
  };
  return { entries, observe };
};

/**
 * Returns memory and disk space shortages. They are too slow to calculate at each instant, so a play checks them only
 * at its end.
 */
export const shortagesIn = (world: World, clusters: readonly (ClusterId | null)[]): WarningLogLine[] => {
  const of = (kind: string, { id, name }: { id: AnyId; name: string }) => ({
    kind,
    name,
    about: [id],
    claims: [`${kind} ${id}`],
    severity: 'warning' as const,
  });
  const concerned = readAll(world.clusters).filter(({ id }) => clusters.includes(id));
  return [
    ...overCommittedIn(world, concerned).map(({ cluster, lost }) => ({
      ...of('overCommitted', world.clusters[cluster]),
      ...overCommittedLine(lost),
    })),
    ...readAll(world.luns)
      .filter(({ space, vms }) => space !== 'enough' && vms.length > 0)
      .map((lun) => ({ ...of(`space/${lun.space}`, lun), text: spaceLeftText(lun) })),
  ];
};
