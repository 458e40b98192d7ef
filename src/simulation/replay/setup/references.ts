/** Makes the parts of a file that describe its objects follow those that were renamed or removed. */
import type { OwnedHardware } from '../../domain/targets/owned.ts';
import type { ImportSubject } from '../../domain/import/assumptions.ts';
import type { Scenario } from '../../domain/scenario.ts';
import { recordIn, type Source } from './read/source.ts';
import { inOption } from '../../scenario/references.ts';

/** The present name of each object that was renamed, by its name in the file; null if it was removed. */
type Changes = ReadonlyMap<string, string | null>;

const changesIn = ({ world, first }: Source, kind: 'vms' | 'hosts'): Changes =>
  new Map(
    Object.values<{ id: string; name: string }>(first[kind]).flatMap(({ id, name }) => {
      const present = recordIn<{ name: string }>(world[kind], id)?.name ?? null;
      return present === name ? [] : [[name, present]];
    }),
  );

const following = (names: readonly string[], changes: Changes): string[] =>
  names.flatMap((name) => (changes.has(name) ? (changes.get(name) ?? []) : name));

/** Returns nothing for a finding whose machines or hosts are all gone. */
const followed = <T extends ImportSubject & { host?: string | undefined }>(
  finding: T,
  changes: Record<'vms' | 'hosts', Changes>,
): T[] => {
  const result = { ...finding };
  for (const list of ['vms', 'hosts'] as const) {
    const names = finding[list];
    if (!names?.length) continue;
    result[list] = following(names, changes[list]);
    if (result[list].length === 0) return [];
  }
  return changes.hosts.get(finding.host ?? '') === null ? [] : [result];
};

/** The fields of timed actions, random faults and expectations that can name a virtual machine. */
const NAMING_VM = new Set([
  'vm',
  'vms',
  'members',
  'group',
  'resource',
  'active',
  'apartFrom',
  'togetherWith',
]);

const renamedIn = <T extends object>(item: T, vms: Changes, fields = NAMING_VM): T => {
  const renamed = (name: unknown) => (typeof name === 'string' ? (vms.get(name) ?? name) : name);
  const entries = Object.entries(item).map(([key, value]: [string, unknown]) => {
    if (!fields.has(key)) return [key, value];
    return [key, Array.isArray(value) ? value.map(renamed) : renamed(value)];
  });
  return Object.fromEntries(entries) as T;
};

/** Owned hardware is identified by its place in the file. */
const ownedAmong = (owned: OwnedHardware, { first }: Source, hosts: Changes): OwnedHardware => {
  const stays = Object.values(first.hosts).map(({ name }) => !hosts.has(name));
  const retired = owned.retired?.map(({ movedTo, ...node }) =>
    movedTo !== undefined && stays[movedTo]
      ? { ...node, movedTo: stays.slice(0, movedTo).filter(Boolean).length }
      : node,
  );
  return { ...owned, hosts: owned.hosts.filter((_, i) => stays[i]), ...(retired && { retired }) };
};

export const withReferences = (file: Scenario, source: Source): Scenario => {
  const changes = { vms: changesIn(source, 'vms'), hosts: changesIn(source, 'hosts') };
  const { vms, hosts } = changes;
  if (vms.size + hosts.size === 0) return file;
  const { assumptions, evidence, applied, ownedHardware } = file;
  const options = structuredClone(file.options);
  for (const { setup } of options ?? []) inOption(setup, 'vm', vms);
  // What was applied has happened, so it stays even if its machines are gone.
  const renamedFix = <T extends object>(fix: T): T =>
    'evidence' in fix ? { ...fix, evidence: renamedIn(fix.evidence as object, vms) } : fix;
  return {
    ...file,
    ...(assumptions && { assumptions: assumptions.flatMap((it) => followed(it, changes)) }),
    ...(evidence && { evidence: evidence.flatMap((it) => followed(it, changes)) }),
    ...(applied && {
      applied: applied.map((it) => (it.fixes ? { ...it, fixes: it.fixes.map(renamedFix) } : it)),
    }),
    ...(ownedHardware && { ownedHardware: ownedAmong(ownedHardware, source, hosts) }),
    ...(options && { options }),
    orders: file.orders.map((it) => renamedIn(it, vms)),
    expect: file.expect.map((it) => renamedIn(it, vms)),
    randomFaults: file.randomFaults.map((it) => renamedIn(it, vms, new Set(['on']))),
  };
};
