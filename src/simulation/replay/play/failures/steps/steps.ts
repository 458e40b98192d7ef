/** Turns a played recovery into the steps of a runbook, and finds the step with which each service is back. */
import type { ServiceOutcome } from '../../../../domain/backup/outcome.ts';
import type { ServiceRow } from '../../../../domain/failures/judge.ts';
import type { SimMs } from '../../../../domain/units.ts';
import { equipmentNeededIn } from '../../../../engine/answers/recovery/rebuild-order.ts';
import { presentServices } from '../../../../engine/business/services/defined.ts';
import { equipmentSteps } from './equipment-steps.ts';
import { helpSteps } from './help-steps.ts';
import { copiesBack, returnsOf, serverSteps, sharedSteps } from './machine-steps.ts';
import { supportingSteps, phasesOf } from './phases.ts';
import type { Recovery } from './recovery.ts';
import type { PlayedStep, ServiceResult, StepKind, Wait } from '../../../../domain/failures/outcome.ts';

const WAIT_OF: Partial<Record<StepKind, Wait>> = {
  failOver: 'failover',
  restore: 'restore',
  mount: 'restore',
  install: 'installation',
};

const HARDWARE: readonly StepKind[] = ['replace', 'repair'];

/** A service waits for a phase if that takes at least half of its downtime. */
const waitOf = (last: PlayedStep | undefined, phases: readonly PlayedStep[], downtimeMs: SimMs): Wait => {
  const awaited = phases.filter(({ toMs }) => toMs <= downtimeMs && 2 * toMs >= downtimeMs);
  if (awaited.some(({ kind, source }) => kind === 'directory' && source?.point === 'clean'))
    return 'directory';
  if (awaited.some(({ kind }) => kind === 'contain')) return 'containment';
  if (awaited.some(({ kind }) => HARDWARE.includes(kind))) return 'hardware';
  return (last && WAIT_OF[last.kind]) ?? 'restart';
};

type Waits = Pick<ServiceResult, 'waitsFor' | 'lastMachine' | 'needsDirectory'>;

const waitsOf = (
  { before }: Recovery,
  { backAfterMs, awaited }: ServiceOutcome,
  last: PlayedStep | undefined,
  phases: readonly PlayedStep[],
): Waits => ({
  waitsFor: waitOf(last, phases, backAfterMs!),
  lastMachine: last?.machines[0] ?? null,
  ...(presentServices(before).some(({ name, role }) => role && awaited?.through.includes(name)) && {
    needsDirectory: true,
  }),
});

/** Tests whether a step returns the equipment or the physical server for which a service waits last. */
const returnsServer = ({ before }: Recovery, { backAfterMs, awaited }: ServiceOutcome) => {
  const name = Object.values(before.servers).find(({ id }) => id === awaited?.member)?.name;
  return ({ toMs, machines }: PlayedStep) => toMs <= backAfterMs! && machines.some((it) => it === name);
};

/** For services that are back before any machine, as those of a guest cluster. */
const takeover = (): PlayedStep => ({
  kind: 'restart',
  text: 'The remaining machines take over',
  role: null,
  fromMs: 0,
  toMs: 0,
  isAssumed: false,
  assumption: null,
  machines: [],
  services: [],
});

export const readRecovery = (recovery: Recovery, rows: readonly ServiceRow[]) => {
  const { before, outcome, needed } = recovery;
  const [phases, equipment] = [phasesOf(recovery), equipmentSteps(recovery)];
  const returns = returnsOf(recovery, phases);
  // The domain controller that is restored in isolation is part of the recovery of the directory.
  const directory = phases.find(({ kind }) => kind === 'directory');
  const own = returns.filter(({ step }) => !directory?.machines.includes(step.machines[0]));
  const neededEquipment = equipmentNeededIn(before);
  const names = new Set(rows.map(({ name }) => name));
  const others: PlayedStep[] = [];
  const waits = new Map<string, Waits>();
  const servers = serverSteps(recovery);
  for (const service of outcome.services) {
    const { name, backAfterMs: downtimeMs } = service;
    if (!downtimeMs || !names.has(name)) continue;
    const last = returns.findLast(({ vm, step }) => step.toMs <= downtimeMs && needed.get(name)!.has(vm));
    const isNeeded = (it: string) => neededEquipment.get(name)?.includes(it) ?? false;
    const isOfServer = returnsServer(recovery, service);
    const awaited =
      equipment.find(isOfServer) ??
      equipment.findLast(
        ({ toMs, machines }) =>
          toMs <= downtimeMs &&
          2 * toMs >= downtimeMs &&
          toMs > (last?.step.toMs ?? 0) &&
          machines.some(isNeeded),
      );
    const rebuilt = servers.find(isOfServer);
    const step =
      awaited ??
      rebuilt ??
      (last && (own.includes(last) ? last.step : directory)) ??
      [...phases, ...own.map((it) => it.step)].findLast(
        ({ toMs }) => toMs <= downtimeMs && 2 * toMs >= downtimeMs,
      ) ??
      (others[0] ??= takeover());
    step.services.push(name);
    waits.set(
      name,
      awaited
        ? { waitsFor: 'equipment', lastMachine: awaited.machines.find(isNeeded)! }
        : waitsOf(recovery, service, rebuilt ?? last?.step, phases),
    );
  }
  const downtimes = new Map(outcome.services.map(({ name, backAfterMs }) => [name, backAfterMs!]));
  const work = [...others, ...phases, ...equipment, ...sharedSteps(own), ...servers];
  // Users may need some time to reconnect.
  for (const step of work)
    if (!step.isAssumed) step.toMs = Math.max(step.toMs, ...step.services.map((it) => downtimes.get(it)!));
  const steps = [
    ...supportingSteps(recovery, work),
    ...work,
    ...helpSteps(recovery),
    ...copiesBack(recovery),
  ];
  return { steps: steps.sort((a, b) => a.fromMs - b.fromMs || a.toMs - b.toMs), waits };
};
