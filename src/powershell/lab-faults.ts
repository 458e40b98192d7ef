/**
 * The cmdlets that inject and heal faults. Windows has no cmdlet that pulls a cable, so these exist only in Failover
 * Lab.
 */
import {
  FAULT_CATALOGUE,
  FAULT_KINDS,
  faultFields,
  isTarget,
  sameFault,
  type Fault,
  type FaultKind,
  type TargetKind,
} from '../simulation/domain/faults.ts';
import type { FaultId } from '../simulation/domain/ids.ts';
import { listed } from '../simulation/domain/text/listed.ts';
import { nameAtPrompt } from './cluster/names.ts';
import type { Connection } from './connection/connection.ts';
import { cmdlet } from './connection/definitions.ts';
import type { Identified } from './connection/records.ts';
import { ShellError } from './language/errors.ts';
import { warnOfThreats } from './vmm/change.ts';

const module = 'FailoverLab';

const capitalized = (kind: string) => kind[0].toUpperCase() + kind.slice(1);

const parameters = {
  Kind: { type: 'string', position: 0, mandatory: true, values: FAULT_KINDS.map(capitalized) },
  Target: {
    type: 'string',
    list: true,
    position: 1,
    help: 'The names of what the fault affects, in the order of its dialog. Other fields keep their defaults.',
  },
} as const;

type FaultArguments = { Kind: string; Target?: readonly string[] | undefined };

async function idOf(c: Connection, kind: TargetKind, name: string): Promise<string> {
  const all = await c.list(`${kind}s`);
  const nameOf = (one: Identified) => nameAtPrompt(c, one);
  const found = all.find((one) => nameOf(one).toLowerCase() === name.toLowerCase());
  if (found) return found.id;
  throw new ShellError(`${name} was not found. The datacenter has ${listed(all.map(nameOf)) || 'none'}.`, {
    category: 'ObjectNotFound',
    id: `unknown-${kind}`,
    target: name,
  });
}

async function faultOf(c: Connection, { Kind, Target = [] }: FaultArguments): Promise<Fault> {
  const kind = FAULT_KINDS.find((one) => capitalized(one) === Kind) as FaultKind;
  const targets = faultFields(kind).flatMap(([, field]) => (isTarget(field) ? [field] : []));
  if (targets.some(({ many }) => many) ? Target.length === 0 : Target.length !== targets.length) {
    const wanted = listed(targets.map(({ label }) => `"${label}"`));
    throw new ShellError(`${Kind} takes ${wanted ? `the names for ${wanted}` : 'nothing'} as -Target.`, {
      category: 'InvalidArgument',
      id: 'wrong-targets',
    });
  }
  const names = [...Target];
  const fault: Record<string, unknown> = { kind };
  for (const [name, field] of faultFields(kind))
    if (!isTarget(field)) fault[name] = field.defaultValue;
    else if (field.many) fault[name] = await Promise.all(names.map((one) => idOf(c, field.is, one)));
    else fault[name] = await idOf(c, field.is, names.shift()!);
  return fault as Fault;
}

const start = cmdlet({
  name: 'Start-LabFault',
  module,
  summary: 'Injects a fault, as Break something does. It exists only in Failover Lab.',
  example: 'Start-LabFault NodePowerLoss HVNODE02',
  parameters,
  changes: true,
  outputs: [],
  async run(args, call) {
    const fault = await faultOf(call.context, args);
    if (await call.shouldProcess(listed(args.Target ?? []), FAULT_CATALOGUE[fault.kind].inject))
      await call.context.act('injectFault', fault);
  },
});

/** An id that no fault will ever have. Trying to heal it lets a drill, which hides its faults, give its own refusal. */
const NO_FAULT: FaultId = 'fault:999999999';

const stop = cmdlet({
  name: 'Stop-LabFault',
  module,
  summary: 'Ends a fault, and repairs its cause. It exists only in Failover Lab.',
  example: 'Stop-LabFault NodePowerLoss HVNODE02',
  parameters,
  changes: true,
  outputs: [],
  async run(args, call) {
    const c = call.context;
    const wanted = await faultOf(c, args);
    const active = (await c.list('faults')).find(({ fault }) => sameFault(fault, wanted));
    const isThreat = active && (await warnOfThreats(call, 'healFault', { fault: active.id }));
    if (!(await call.shouldProcess(listed(args.Target ?? []), undefined, isThreat))) return;
    await c.act('healFault', { fault: active?.id ?? NO_FAULT }).catch((error: unknown) => {
      if (!(error instanceof ShellError) || !error.message.includes(NO_FAULT)) throw error;
      throw new ShellError('This fault is not in effect.', {
        category: 'ObjectNotFound',
        id: 'unknown-fault',
      });
    });
  },
});

export const LAB_COMMANDS = [start, stop];
