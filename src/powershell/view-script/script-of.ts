/** The script that does the same as a command. Every command has a script, or a reason why it has none. */
import type { ScriptAction } from '../../api/client/script-action.ts';
import type { CommandName } from '../../console/api-hooks/run-action.tsx';
import { can, newestVersionOf } from '../../simulation/domain/versions/versions.ts';
import { withQuestionsFirst } from '../../simulation/domain/text/powershell.ts';
import { isPreamble } from './script-text.ts';
import { noScriptForInvented, withMarkedNames, withoutMarks } from './invented-names.ts';
import { GROUP_SCRIPTS } from './groups.ts';
import { INFRASTRUCTURE_SCRIPTS } from './infrastructure.ts';
import { forNewerVmm } from './newer-vmm.ts';
import { LIFECYCLE_SCRIPTS } from './lifecycle.ts';
import { MACHINE_SCRIPTS } from './machines.ts';
import { NODE_SCRIPTS } from './nodes.ts';
import { NO_SCRIPTS, OTHER_SCRIPTS } from './others.ts';
import { PROVISIONING_SCRIPTS } from './provisioning.ts';
import { PLACEMENT_SCRIPTS } from './placement.ts';
import {
  scriptPartsOf,
  scriptUnless,
  type ScriptContext,
  type NoScript,
  type ScriptPart,
  type ScriptWriter,
} from './script.ts';
import { UPDATE_SCRIPTS } from './updates.ts';
import { PRO_SCRIPTS } from './pro.ts';
import { STORAGE_SCRIPTS } from './storage.ts';
import { VMWARE_SCRIPTS } from './vmware.ts';
import { REPLICA_SCRIPTS } from './replicas.ts';
import { UPGRADE_SCRIPTS } from './upgrades.ts';

const WITHOUT = Object.fromEntries(
  Object.entries(NO_SCRIPTS).map(([name, none]) => [name, (): NoScript => ({ none })]),
) as Record<keyof typeof NO_SCRIPTS, () => NoScript>;

/** The type demands an entry for every command. */
export const SCRIPTS: { readonly [N in CommandName]: ScriptWriter<N> } = {
  ...MACHINE_SCRIPTS,
  ...LIFECYCLE_SCRIPTS,
  ...NODE_SCRIPTS,
  ...INFRASTRUCTURE_SCRIPTS,
  ...VMWARE_SCRIPTS,
  ...UPDATE_SCRIPTS,
  ...UPGRADE_SCRIPTS,
  ...PRO_SCRIPTS,
  ...GROUP_SCRIPTS,
  ...PROVISIONING_SCRIPTS,
  ...OTHER_SCRIPTS,
  ...PLACEMENT_SCRIPTS,
  ...STORAGE_SCRIPTS,
  ...REPLICA_SCRIPTS,
  ...WITHOUT,
};

const write = (context: ScriptContext, { name, args }: ScriptAction): readonly ScriptPart[] | NoScript =>
  // Each writer takes the arguments of its own command; the compiler cannot follow this through the name.
  (SCRIPTS[name] as ScriptWriter<CommandName>)(context, args as never);

/** Joins parts for the same shell, without repeating their preamble. */
const joined = (parts: readonly ScriptPart[]): ScriptPart[] => {
  const all: ScriptPart[] = [];
  for (const part of parts) {
    const last = all.at(-1);
    if (last?.shell !== part.shell || last.on !== part.on) {
      all.push(part);
      continue;
    }
    const lines = part.lines.filter((line) => !(isPreamble(line) && line === last.lines[0]));
    all[all.length - 1] = { ...last, lines: [...last.lines, ...lines] };
  }
  return all.map((part) => ({ ...part, lines: withQuestionsFirst(part.lines) }));
};

const UNCHANGED = 'There is nothing to change.';

export const scriptOf = (
  context: ScriptContext,
  actions: readonly ScriptAction[],
): readonly ScriptPart[] | NoScript => {
  const { namesInFiles } = context;
  const tables = namesInFiles ? withMarkedNames(context.tables, namesInFiles) : context.tables;
  const written = actions.map((action) => write({ ...context, tables, orders: actions }, action));
  const parts = written.flatMap(scriptPartsOf);
  const withheld = namesInFiles && noScriptForInvented(parts, namesInFiles);
  if (withheld) return withheld;
  const reasons = new Set(
    written.flatMap((one) => ('none' in one && one.none !== UNCHANGED ? withoutMarks(one.none) : [])),
  );
  if (parts.length + reasons.size === 0) return { none: UNCHANGED };
  // One VMM manages all hosts, and must be as new as the newest of them.
  const newest = newestVersionOf([...context.tables.clusters.values(), ...context.tables.hosts.values()]);
  return scriptUnless([...reasons], joined(can(newest, 'prefixedCmdlets') ? parts.map(forNewerVmm) : parts));
};
