import type { Client } from '../../client/client.tsx';
import { askVerdicts } from '../../client/verdicts.ts';
import type { HostId } from '../../domain/ids.ts';
import { idsIn, offerText } from '../../domain/offers.ts';
import { wayOf } from '../../explain/picture/card.ts';
import { choicesOf } from '../../explain/picture/choices.ts';
import type { Tables } from '../../store/datacenter-store.ts';
import type { Verdict } from '../../ui/action.ts';
import type { Carried } from './use-drag.ts';

/** A virtual machine with all other hosts that it could be carried to, and what to ask the engine about them. */
export const carriedOf = (tables: Tables, id: string): Carried | null => {
  const choices = choicesOf(tables, id);
  if (choices.kind !== 'vm') return null;
  const { lastHost } = tables.vms.get(choices.id)!;
  const targets = choices.targets.flatMap((target) => (target.id === lastHost ? [] : target.id));
  if (targets.length === 0) return null;
  const order = wayOf(choices.id, tables);
  return { vm: choices.id, name: choices.name, order, targets, asks: offerText(order, id, targets) };
};

/** Leaves the targets that the engine accepts; null if there are none. */
export const narrowed = (carried: Carried, { targets }: Verdict): Carried | null =>
  targets.length === 0 ? null : { ...carried, targets: targets as HostId[] };

export const firstMovable = async (client: Client, vms: readonly string[]): Promise<string | undefined> => {
  const offers = [offerText('quickMigrate', vms), offerText('liveMigrate', vms)];
  const verdicts = await askVerdicts(client, offers).catch(() => undefined);
  return offers.flatMap((offer) => idsIn(verdicts?.get(offer)?.accepted)).at(0);
};
