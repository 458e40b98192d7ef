/** Shows what was handed in with neutral names under the trainer's real drills, so that both forms count as one. */
import { isPrivateDrill } from '../../../simulation/domain/import/real-names.ts';
import type { CheckedResult, DrillResult, SavedHandIn } from '../../model/result.ts';
import { askTrainer } from '../../trainer/client.ts';
import { savedDrills } from './saved-drills.ts';

type Original = { identity: string; title: string; datacenter: string };

/** The identity of each drill's neutral copy, which takes long to make; null if it has none. */
const neutralIdentities = new Map<string, string | null>();

/** Returns the real drills by the identity of their neutral copies, as far as `identities` need them. */
const originalsOf = async (identities: readonly string[]): Promise<Map<string, Original>> => {
  const drills = await savedDrills.list();
  const unknown = new Set(identities).difference(new Set(drills.map(({ identity }) => identity)));
  const originals = new Map<string, Original>();
  for (const { identity, name, file } of drills) {
    if (unknown.size === 0) break;
    if (!isPrivateDrill(file)) continue;
    if (!neutralIdentities.has(identity))
      neutralIdentities.set(identity, await askTrainer('neutralIdentity', [file]).catch(() => null));
    const neutral = neutralIdentities.get(identity);
    const { datacenter } = file as { datacenter: { name: string } };
    if (neutral && unknown.delete(neutral))
      originals.set(neutral, { identity, title: name, datacenter: datacenter.name });
  }
  return originals;
};

const realHandIn = <H extends SavedHandIn>(handIn: H, originals: Map<string, Original>): H => {
  const real = handIn.items.map(({ identity = '' }) => originals.get(identity));
  const { agenda, datacenter, attempted } = handIn;
  const name = real.find((one, index) => one && handIn.items[index].role)?.datacenter;
  return {
    ...handIn,
    items: handIn.items.map((item, index) => {
      const original = real[index];
      return original ? { ...item, identity: original.identity, title: original.title } : item;
    }),
    ...(attempted && { attempted: attempted.map((one) => originals.get(one)?.identity ?? one) }),
    ...(name && datacenter && { datacenter: name }),
    ...(name && datacenter && agenda && { agenda: agenda.replace(datacenter, () => name) }),
  };
};

export const withRealTitles = async <R extends CheckedResult, H extends SavedHandIn>(
  results: readonly R[],
  handIns: readonly H[],
): Promise<[R[], H[]]> => {
  const originals = await originalsOf(
    handIns.flatMap(({ items }) => items.flatMap(({ identity }) => identity ?? [])),
  );
  const realResult = (one: R): R => {
    const original = originals.get(one.result.drill.identity);
    if (!original) return one;
    const drill = { identity: original.identity, title: original.title };
    return { ...one, result: { ...one.result, drill, playedOn: one.result.drill } };
  };
  return [results.map(realResult), handIns.map((one) => realHandIn(one, originals))];
};

/** Returns a result as it was handed in, because its attempt names the objects of the neutral copy. */
export const asHandedIn = (result: DrillResult): DrillResult => ({
  ...result,
  drill: result.playedOn ?? result.drill,
});
