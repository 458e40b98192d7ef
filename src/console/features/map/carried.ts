import type { Client } from '../../api-hooks/client.tsx';
import { fetchVerdicts } from '../../api-hooks/verdicts.ts';
import { idsIn, offerText } from '../../../simulation/domain/forecasts/offers.ts';
import { migrationCommandsOf } from '../../view-models/picture/card.ts';
import { selectionChoicesOf } from '../../view-models/picture/choices.ts';
import type { Tables } from '../../store/datacenter-store.ts';
import { narrowed, type DraggedVm } from './use-drag.ts';

/**
 * Returns the drag data of a virtual machine: the other hosts it could be dropped on, and the offers to check with the
 * engine.
 */
export const carriedOf = (tables: Tables, id: string): DraggedVm | null => {
  const choices = selectionChoicesOf(tables, id);
  if (choices.kind !== 'vm') return null;
  const { lastHost } = tables.vms.get(choices.id)!;
  const targets = choices.targets.flatMap((target) => (target.id === lastHost ? [] : target.id));
  if (targets.length === 0) return null;
  const ways = migrationCommandsOf(choices.id, tables).map((migrationKind) => ({
    order: migrationKind,
    asks: offerText(migrationKind, id, targets),
  }));
  return { vm: choices.id, name: choices.name, order: ways[0].order, targets, ways };
};

/** Asks the engine which kind of migration a drop starts, because a quick drag can end before the first answer arrives. */
export const migrationKindFor = async (client: Client, carried: DraggedVm): Promise<DraggedVm['order']> => {
  const asks = carried.ways.map((way) => way.asks);
  const verdicts = asks.length > 1 && (await fetchVerdicts(client, asks).catch(() => undefined));
  return ((verdicts && narrowed(carried, verdicts)) || carried).order;
};

/** Returns the first of these virtual machines that the engine would migrate. */
export const firstMovable = async (client: Client, vms: readonly string[]): Promise<string | undefined> => {
  const offers = [offerText('quickMigrate', vms), offerText('liveMigrate', vms)];
  const verdicts = await fetchVerdicts(client, offers).catch(() => undefined);
  return offers.flatMap((offer) => idsIn(verdicts?.get(offer)?.accepted)).at(0);
};
