import { wayOf } from '../../explain/picture/card.ts';
import { choicesOf } from '../../explain/picture/choices.ts';
import type { Tables } from '../../store/datacenter-store.ts';
import type { Carried } from './use-drag.ts';

/** A VM that may be migrated and has somewhere to go can be carried there. */
export const carriedOf = (tables: Tables, id: string): Carried | null => {
  const choices = choicesOf(tables, id);
  if (choices.kind !== 'vm' || (choices.obstacles.quickMigrate && choices.obstacles.liveMigrate)) return null;
  const targets = choices.targets
    .filter((target) => target.disabled === undefined)
    .map(({ id: host }) => host);
  if (targets.length === 0) return null;
  return {
    vm: choices.id,
    name: choices.name,
    order: wayOf(choices, tables),
    targets,
  };
};
