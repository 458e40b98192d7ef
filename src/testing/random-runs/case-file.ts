/** Converts a scenario and the actions of a run to a datacenter file for the headless runner. */
import { faultValues, type Fault } from '../../simulation/domain/faults.ts';
import type { AnyId } from '../../simulation/domain/ids.ts';
import type { Scenario, ScenarioHost, TimedAction } from '../../simulation/domain/scenario.ts';
import { MINUTE } from '../../simulation/domain/units.ts';
import { createEngine, type Engine } from '../../simulation/engine/engine.ts';
import type { JournalEntry } from '../../simulation/protocol/commands.ts';
import { formatFileDuration } from '../../simulation/scenario/schema/duration.ts';
import { parseScenario } from '../../simulation/scenario/parse.ts';
import { storageIn } from '../../simulation/scenario/pools.ts';
import { distinctNameIn } from '../../simulation/engine/checks/names.ts';
import { numberOf } from '../../simulation/engine/kernel/world.ts';

/** A datacenter file as unparsed data. `orders` holds its timed actions. */
export type CaseFile = Record<string, unknown> & { orders: Record<string, unknown>[] };

const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null;

/**
 * Converts durations to the file's form: `shutdownGraceMs` becomes the text field `shutdownGrace`, and null becomes
 * "never".
 */
const written = (value: unknown): unknown => {
  if (Array.isArray(value)) return value.map(written);
  if (!isObject(value)) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, inner]) =>
      /[a-z]Ms$/.test(key) && (typeof inner === 'number' || inner === null)
        ? [key.slice(0, -2), inner === null ? 'never' : formatFileDuration(inner)]
        : [key, written(inner)],
    ),
  );
};

/** Converts an action to the file's form. A fault's amounts stay plain numbers. */
export const writtenAction = ({ at, ...order }: TimedAction) => ({
  at: formatFileDuration(at),
  ...(/^configure|Service$/.test(order.do) ? (written(order) as object) : order),
});

/** Omits the fabric of a pool's servers, which the parser fills in. */
const writtenHost = (host: ScenarioHost) => (host.fabric === 'pool' ? { ...host, fabric: undefined } : host);

export const fileOf = ({ orders, ...scenario }: Scenario): CaseFile => ({
  format: 'failover-lab/1',
  ...(written({ ...scenario, hosts: scenario.hosts.map(writtenHost), ...storageIn(scenario) }) as Record<
    string,
    unknown
  >),
  orders: orders.map(writtenAction),
});

/** Parses a file, and throws if it is invalid. */
export const scenarioIn = (file: CaseFile): Scenario => {
  const read = parseScenario(file);
  if (read.ok) return read.scenario;
  throw new Error(read.problems.map(({ field, reason }) => `${field}: ${reason}`).join(' '));
};

/** Replaces ids: `NODE2` for `host:2`, 3 for `job:3`. Other values stay unchanged. */
const plain = (engine: Engine, value: unknown): unknown =>
  Array.isArray(value)
    ? value.map((one) => plain(engine, one))
    : typeof value === 'string' && /^\w+:\d+$/.test(value)
      ? value.startsWith('job:')
        ? numberOf(value)
        : distinctNameIn(engine.world)(value as AnyId)
      : value;

const namedFault = (engine: Engine, fault: Fault) => ({
  fault: fault.kind,
  ...Object.fromEntries(faultValues(fault).map(([field, , value]) => [field, plain(engine, value)])),
});

/**
 * Converts a journal entry to a timed action with names. Call it before the action runs, while a fault that it heals
 * still exists.
 */
export const named = (engine: Engine, { at, name, args }: JournalEntry): TimedAction => {
  const fault = name === 'healFault' ? engine.world.faults[args.fault]?.fault : null;
  const fields = Object.entries(args).flatMap(([field, value]): [string, unknown][] => {
    if (fault && field === 'fault') return Object.entries(namedFault(engine, fault));
    if (name.startsWith('configure'))
      return [[field, Array.isArray(value) ? value.map((it) => plain(engine, it)) : plain(engine, value)]];
    if (isObject(value) && !Array.isArray(value)) return Object.entries(namedFault(engine, value as Fault));
    return value === null ? [] : [[field, plain(engine, value)]];
  });
  return { at, do: name, ...Object.fromEntries(fields) } as TimedAction;
};

/** Builds a datacenter file from a scenario and a journal, replaying the journal to name each healed fault. */
export const caseOf = (scenario: Scenario, journal: readonly JournalEntry[]): CaseFile => {
  const engine = createEngine(scenario);
  const orders = journal.map((entry) => {
    engine.runUntil(entry.at);
    const order = named(engine, entry);
    engine.order(entry.name, entry.args as never);
    return order;
  });
  return fileOf({ ...scenario, orders, untilMs: (journal.at(-1)?.at ?? 0) + 10 * MINUTE });
};
