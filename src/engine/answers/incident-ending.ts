/** Describes an incident that is over: what caused it, and where its time went. */
import { causeOf } from '../../domain/outages/causes.ts';
import { stepsOf } from '../../domain/outages/outage-steps.ts';
import type { IncidentEnding, IncidentPart } from '../../domain/services/business-impact.ts';
import type { SimMs } from '../../domain/units.ts';
import type { Sliced } from '../../lib/slices.ts';
import type { AnyOutage } from '../business/frozen-time.ts';
import { affectedMs, type FoundIncident, type Hindrance } from '../business/incident-period.ts';
import { machineOutages } from '../business/money/losses.ts';
import { nameIn } from '../checks/names.ts';
import { chainOf, eventsSince } from '../kernel/history.ts';
import { originOf } from '../kernel/origin.ts';
import type { World } from '../kernel/world.ts';
import { causesIn } from './incident-list.ts';

type Stage = Pick<IncidentPart, 'label' | 'kind'>;
/** A stage lasts until the next mark. */
type Mark = Stage & { at: SimMs; isOfMachine: boolean };

const EARLIER: Stage = { label: 'Earlier', kind: 'waiting' };
const DOWN: Stage = { label: 'Down', kind: 'down' };
const BOOT: Stage = { label: 'Boot', kind: 'starting' };
const MOVE: Stage = { label: 'Move', kind: 'starting' };
const STOPPED: Stage = { label: 'Stopped', kind: 'waiting' };
const NO_STORAGE: Stage = { label: 'Wait for storage', kind: 'waiting' };
const SLOW: Stage = { label: 'Slow', kind: 'slow' };

/** The stage of each step of an outage. A step without one, such as the handover of a disk, joins the next step. */
const STAGES: Partial<Record<string, Stage>> = {
  Detection: { label: 'Detect', kind: 'down' },
  Down: DOWN,
  Unavailable: DOWN,
  Unmonitored: { label: 'Wait for the host', kind: 'waiting' },
  Frozen: NO_STORAGE,
  'Paused-Critical': NO_STORAGE,
  Boot: BOOT,
  App: BOOT,
  'Save memory': { label: 'Save memory', kind: 'starting' },
  'Restore memory': { label: 'Restore memory', kind: 'starting' },
  'Copy files': MOVE,
  'Move LUN': MOVE,
  Convert: MOVE,
  Pause: MOVE,
  Saved: STOPPED,
  Paused: STOPPED,
  'Shut down': STOPPED,
  Off: STOPPED,
};

/** More parts would leave no room for their labels, so the first ones are merged. */
const MAX_PARTS = 5;

const isSlow = ({ interval }: Hindrance): boolean => interval?.cause.kind === 'slow';

type OutageBehind = (hindrance: Hindrance) => AnyOutage | undefined;

/** Returns a function that finds the outage of the virtual machine behind a hindrance, if there is one. */
const outagesBehindIn = (world: World): OutageBehind => {
  const outages = new Map(machineOutages(world).map((it) => [`${it.vm} ${it.from}`, it]));
  return ({ interval, outage }) =>
    interval?.cause.kind === 'down'
      ? outages.get(`${interval.cause.member} ${interval.cause.since}`)
      : outage;
};

const marksOfOutage = ({ vms, groups, history }: World, outage: AnyOutage): Mark[] => {
  const vm = Object.hasOwn(vms, outage.vm) ? vms[outage.vm] : null;
  const cluster = vm?.group ? groups[vm.group].cluster : undefined;
  // The steps depend on what led to the outage, too.
  const first = chainOf(history, outage.because).at(-2)?.id ?? outage.because;
  const steps = vm
    ? stepsOf(vm, outage, eventsSince(history, first), cluster)
    : [{ label: 'Down', at: outage.from }];
  return steps.map(({ at }, i) => {
    const staged = steps.slice(i).find(({ label }) => STAGES[label]);
    return { ...(staged ? STAGES[staged.label]! : DOWN), at, isOfMachine: true };
  });
};

/** Returns the stages of the wait that ended last. */
const marksOfWait = (world: World, last: Hindrance, outage: AnyOutage | undefined): Mark[] => {
  const { from, interval } = last;
  const since = Math.min(from, interval?.cause.since ?? from);
  const down = outage ? marksOfOutage(world, outage) : [{ ...DOWN, at: since, isOfMachine: false }];
  if (!interval?.recovering) return down;
  const at = Math.min(from, outage?.to ?? from);
  const label = `Reconnect to ${interval.through.at(-1)}`;
  return [...down, { label, kind: 'reconnecting', at, isOfMachine: false }];
};

/** Measures the stages. Together they cover the whole incident, so the parts add up to its duration. */
const partsOf = (incident: FoundIncident, stages: readonly Mark[]): IncidentPart[] => {
  const marks = [{ ...EARLIER, at: incident.from, isOfMachine: false }, ...stages];
  const parts: IncidentPart[] = [];
  let from = incident.from;
  for (const [i, { label, kind, isOfMachine }] of marks.entries()) {
    const to = Math.min(incident.to, Math.max(from, marks[i + 1]?.at ?? Infinity));
    const ms = affectedMs(incident, { from, to });
    from = to;
    if (parts.at(-1)?.label === label) parts.at(-1)!.ms += ms;
    else if (ms > 0) parts.push({ label, kind, ms, isOfMachine });
  }
  if (parts.length <= MAX_PARTS) return parts;
  const ms = parts.splice(0, parts.length - MAX_PARTS + 1).reduce((sum, part) => sum + part.ms, 0);
  return [{ ...EARLIER, ms, isOfMachine: false }, ...parts];
};

/** Names the causes of the failures, or else of the planned downtime, or else of the first hindrance. */
function* causeText(world: World, incident: FoundIncident, outageBehind: OutageBehind): Sliced<string> {
  const behind = [...new Set(incident.hindrances.flatMap((it) => outageBehind(it) ?? []))];
  const failures = behind.filter(({ planned }) => !planned);
  if (behind.length > 0) return yield* causesIn(world)(failures.length > 0 ? failures : behind);
  const { cause } = incident.hindrances[0].interval!;
  if (cause.kind === 'slow') return `Work was slow because ${cause.pastReason}`;
  return (
    (cause.kind === 'down' && causeOf(chainOf(world.history, cause.because), nameIn(world))?.sentence) || ''
  );
}

function* describe(world: World, incident: FoundIncident): Sliced<IncidentEnding> {
  const outageBehind = outagesBehindIn(world);
  const waits = incident.hindrances.filter((it) => !isSlow(it));
  const last = waits.toSorted((a, b) => a.to - b.to).at(-1);
  const outage = last && outageBehind(last);
  const slow = { ...SLOW, at: last?.to ?? incident.from, isOfMachine: false };
  const cause = yield* causeText(world, incident, outageBehind);
  return {
    cause: cause && `${cause.replace(/\.$/, '')}.`,
    parts: partsOf(incident, [...(last ? marksOfWait(world, last, outage) : []), slow]),
    machine: outage?.to ? { vm: outage.vm, from: outage.from, ms: outage.to - outage.from } : null,
  };
}

const described = new WeakMap<object, { key: string; ending: IncidentEnding }>();

/** Every frame asks, and finding the causes reads the whole history. So the answer is cached until the next event. */
export function* endingOf(world: World, incident: FoundIncident): Sliced<IncidentEnding> {
  const key = [world.nextFact, incident.from, incident.to, affectedMs(incident)].join();
  const known = described.get(originOf(world));
  if (known?.key === key) return known.ending;
  const ending = yield* describe(world, incident);
  described.set(originOf(world), { key, ending });
  return ending;
}
