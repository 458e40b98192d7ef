/** Decides which actions menus, cards and forms may offer, by dry-running the rules of the actions. */
import { actionOf } from '../../../domain/actions.ts';
import type { ObjectKind } from '../../../domain/actions/field.ts';
import type { HostId, VmId } from '../../../domain/ids.ts';
import type { FormAction, Offer, OfferedAction, OfferVerdict } from '../../../domain/forecasts/offers.ts';
import { KINDS } from '../../../domain/records.ts';
import type { Refusal, RefusalCode } from '../../../domain/refusals.ts';
import { runToCompletion, type Sliced } from '../../../../lib/slices.ts';
import type { QueryArgs } from '../../../protocol/queries.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import type { World } from '../../kernel/world.ts';
import { whyNodeUnfit } from '../../manage/placement/targets.ts';
import { choicesVerdict } from './choices.ts';
import { FORMS } from './forms.ts';
import { checkCommand, UNCHANGED } from './refusal.ts';

const OF_ESX: readonly RefusalCode[] = ['not-for-esx', 'in-virtual-center', 'host-is-limited'];
const OBJECTS_PER_SLICE = 50;

const isForm = (action: OfferedAction): action is FormAction => action in FORMS;

/** A guest cluster is created from the menu of one of its future members. */
const kindOf = (action: OfferedAction): ObjectKind => actionOf(action).on ?? 'vm';

const exists = (world: ReadWorld, kind: ObjectKind, id: string): boolean =>
  Object.hasOwn(kind === 'libraryItem' ? world.library : world[`${kind}s`], id);

const checkWithArgs = (
  world: ReadWorld,
  action: FormAction,
  id: string,
  to: string | null,
): Refusal | null => {
  const refusal = checkCommand(world, action, FORMS[action].args(world, id as never, to as never));
  return refusal && !UNCHANGED.includes(refusal.because) ? refusal : null;
};

/** Returns the refusal that no value in the form would remove. */
const checkForm = (world: ReadWorld, action: FormAction, id: string): Refusal | null => {
  const { targets, only } = FORMS[action];
  for (const to of targets?.(world, id as never) ?? [null]) {
    const refusal = checkWithArgs(world, action, id, to);
    if (refusal === null) return null;
    const holds = only ? [...only, ...OF_ESX].includes(refusal.because) : refusal.field === kindOf(action);
    if (holds) return refusal;
  }
  return null;
};

const unfitFor = (world: ReadWorld, action: OfferedAction, id: string, to: string): string | null =>
  (action === 'quickMigrate' || action === 'liveMigrate') && !world.vms[id].esx
    ? whyNodeUnfit(world, id as VmId, to as HostId)
    : null;

function* verdictOn(world: ReadWorld, offer: Offer): Sliced<OfferVerdict> {
  if (offer.action === 'choices') return yield* choicesVerdict(world, offer);
  const verdict: OfferVerdict = { accepted: [], targets: [], refusal: null, unfit: null };
  if (offer.action === 'injectFault')
    return { ...verdict, refusal: checkCommand(world, 'injectFault', { fault: offer.fault }) };
  const { action, on, to } = offer;
  const kind = kindOf(action);
  const targets = new Set<string>();
  const checkAt = (id: string, target: string) => {
    const refusal = checkWithArgs(world, action as FormAction, id, target);
    const unfit = refusal ? null : unfitFor(world, action, id, target);
    if (!refusal && !unfit) targets.add(target);
    verdict.unfit ??= unfit;
    return refusal;
  };
  const refusalsOf = (id: string): (Refusal | null)[] => {
    if (!isForm(action)) return [checkCommand(world, action, { [kind]: id } as never)];
    return to.length === 0 ? [checkForm(world, action, id)] : to.map((target) => checkAt(id, target));
  };
  for (const [i, id] of on.entries()) {
    if (i % OBJECTS_PER_SLICE === 0) yield;
    if (!exists(world, kind, id)) continue;
    const refusals = refusalsOf(id);
    if (refusals.includes(null)) verdict.accepted.push(id);
    else verdict.refusal ??= refusals[0];
  }
  return { ...verdict, targets: [...targets] };
}

/**
 * In a drill, the rules read the records as the learner sees them, so that no answer depends on a hidden fault. Masked
 * records may be inconsistent. If a rule throws on them, its entry stays enabled.
 */
const maskedVerdicts = (world: World, { offers, mask }: Required<QueryArgs<'verdicts'>>): OfferVerdict[] => {
  const tables = KINDS.map((kind) => [
    kind,
    Object.fromEntries(mask(kind, Object.values(world[kind])).map((record) => [record.id, record])),
  ]);
  const seen = { ...world, ...Object.fromEntries(tables) } as World;
  return offers.map((offer) => {
    try {
      return runToCompletion(verdictOn(seen, offer));
    } catch {
      return { accepted: 'on' in offer ? [...offer.on] : [], targets: [], refusal: null, unfit: null };
    }
  });
};

/**
 * Unlike other long queries, this reads the live world: a snapshot of 8,000 machines would cost more than the answer
 * for a selection. Each object is evaluated within one instant, and the page asks again after any change.
 */
export function* verdicts(world: World, { offers, mask }: QueryArgs<'verdicts'>): Sliced<OfferVerdict[]> {
  if (mask) return maskedVerdicts(world, { offers, mask });
  const all: OfferVerdict[] = [];
  for (const offer of offers) all.push(yield* verdictOn(world, offer));
  return all;
}
