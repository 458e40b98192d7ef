/**
 * Checks that a menu or card entry is enabled exactly when the engine accepts its action, by running the action on a
 * copy.
 */
import { actionOf, isDirect, type ActionName } from '../../../simulation/domain/actions.ts';
import { FORM_ACTIONS, offerText } from '../../../simulation/domain/forecasts/offers.ts';
import type { Refusal } from '../../../simulation/domain/refusals.ts';
import { fork, type Engine } from '../../../simulation/engine/engine.ts';
import { stateHash } from '../../../simulation/engine/kernel/hash.ts';
import { eventsSince } from '../../../simulation/engine/kernel/history.ts';
import type { Dice } from '../../../simulation/engine/testing/dice.ts';
import { ACTION_GENERATORS } from '../../../simulation/engine/testing/random-actions.ts';
import { answered, verdictOf } from '../../../console/view-models/testing/answered.ts';
import { consoleOf } from '../../../console/view-models/testing/datacenter.ts';
import type { Action } from '../../../console/ui/menus/action.ts';
import { menusOf, type Started } from './menus-of.ts';

type ActionCall = { name: ActionName; args: object };

/** Returns a cached function that tries an action on a copy. A refused action changes nothing, so its copy is reused. */
const trying = (engine: Engine) => {
  let copy: Engine | undefined;
  const known = new Map<string, Refusal | null>();
  return ({ name, args }: ActionCall): Refusal | null => {
    const key = JSON.stringify([name, args]);
    if (known.has(key)) return known.get(key)!;
    const reply = (copy ??= fork(engine)).order(name, args as never);
    if (reply.ok) copy = undefined;
    known.set(key, reply.ok ? null : reply);
    return known.get(key)!;
  };
};

/**
 * Returns the action that an entry sends, or null for the intended exceptions:
 * - A dialog that asks for values is enabled even if some or all values are refused: it explains that at the fields.
 *   `ofForms` checks that it is never disabled wrongly.
 * - A dialog that first asks for its object, such as a pool's server, has nothing to check yet.
 */
const givenBy = (started: Started): ActionCall | null => {
  if ('args' in started) return started;
  const { on } = actionOf(started.name);
  const isWhole = isDirect(started.name) && started.on?.startsWith(`${on}:`);
  return isWhole ? { name: started.name, args: { [on!]: started.on } } : null;
};

/**
 * The third exception: a card moves a machine without a dialog, so it disables hosts on which the machine would be
 * useless.
 */
const isUnfit = (engine: Engine, { name, args }: ActionCall): boolean => {
  const { vm, to } = args as { vm: string; to: string };
  return (
    (name === 'quickMigrate' || name === 'liveMigrate') &&
    verdictOf(engine, offerText(name, vm, to)).unfit !== null
  );
};

/** The entries of a disabled submenu cannot be chosen. */
const leavesOf = (actions: readonly Action[], above?: string): Action[] =>
  actions.flatMap(({ items, disabled = above, ...action }) =>
    items ? leavesOf(items, disabled) : { ...action, disabled },
  );

const ofEntries = (engine: Engine, ids: readonly string[]): string[] => {
  const lab = consoleOf(engine);
  const refusalOf = trying(engine);
  let started: Started | undefined;
  const ofEntry = ({ label, disabled, run }: Action, where: string): string[] => {
    started = undefined;
    run?.();
    const given = started && givenBy(started);
    if (disabled !== undefined && /undefined|null|[?{}]|\b[a-zA-Z]+:\d/.test(disabled))
      return [`a reason has a hole: "${label}" ${where}: ${disabled}`];
    if (!given) return [];
    const refusal = refusalOf(given);
    if (refusal && disabled === undefined)
      return [`enabled, but refused: "${label}" ${where}, ${refusal.because}`];
    const isWithheld = !refusal && disabled !== undefined && !isUnfit(engine, given);
    return isWithheld ? [`disabled, but accepted: "${label}" ${where}: ${disabled}`] : [];
  };
  return lab.atOnce(() =>
    ids.flatMap((id) =>
      Object.entries(menusOf(lab, id, (one) => (started = one))).flatMap(([view, actions]) =>
        leavesOf(answered(engine, actions)).flatMap((entry) => ofEntry(entry, `of ${id} in ${view}`)),
      ),
    ),
  );
};

const objectsOf = ({ world }: Engine): string[][] => {
  const { hosts, vms, luns, arrays, sites, siteLinks, networks, servers, library, jobs } = world;
  const hostParts = Object.keys(hosts).map((id) => `${id}.paths`);
  const others = [luns, arrays, sites, siteLinks, networks, servers, library].flatMap(Object.keys);
  return [Object.keys(hosts), Object.keys(vms), Object.keys(jobs), [...others, ...hostParts]];
};

/** Checks the menus of an object named by the last event, where a brief mismatch is most likely. */
export const menusAfterEvent = (engine: Engine, dice: Dice): string[] => {
  const { history, nextFact } = engine.world;
  const { vm, host, lun, job } = eventsSince(history, nextFact - 1).at(-1)?.ids ?? {};
  const named = [vm, host, lun, job].filter((id) => id !== undefined);
  return ofEntries(engine, [dice.pick(named.length > 0 ? named : objectsOf(engine).flat())]);
};

/** Checks the menus of up to three objects of each kind. Building them must not change the datacenter. */
export const menus = (engine: Engine, dice: Dice): string[] => {
  const before = stateHash(engine.world);
  const ids = objectsOf(engine).flatMap((all) =>
    all.length > 3 ? [1, 2, 3].map(() => dice.pick(all)) : all,
  );
  const wrong = ofEntries(engine, [...new Set(ids)]);
  return stateHash(engine.world) === before ? wrong : ['asking changed the datacenter', ...wrong];
};

/** An entry that opens a form must not be disabled while the engine accepts some values. */
export const ofForms = (engine: Engine, dice: Dice): string[] => {
  // Random actions need a virtual machine to choose from, and shrinking removes all that it can.
  if (Object.keys(engine.world.vms).length === 0) return [];
  const refusalOf = trying(engine);
  return [...FORM_ACTIONS, ...FORM_ACTIONS].flatMap((name) => {
    const args = ACTION_GENERATORS[name](engine, dice)?.args as Record<string, string> | undefined;
    const on = args?.[actionOf(name).on ?? 'members'];
    const reason = on && verdictOf(engine, offerText(name, on)).reason;
    return reason && !refusalOf({ name, args })
      ? `a form is disabled, but accepted: ${name} ${JSON.stringify(args)}: ${reason}`
      : [];
  });
};
