/** Injects and heals faults: the part common to every kind in the catalog. */
import {
  FAULT_CATALOGUE,
  faultValues,
  isAmount,
  isTarget,
  sameFault,
  type Fault,
  type FaultField,
  type FaultKind,
  type FaultOf,
  type TargetKind,
} from '../../domain/faults.ts';
import { faultSubject } from '../../domain/outages/event-text.ts';
import type { CauseId, SimEventId, FaultId, Ids } from '../../domain/ids.ts';
import type { Refusal, RefusalCode } from '../../domain/refusals.ts';
import type { Ctx, ReadWorld } from '../kernel/context.ts';
import { newFault } from '../records/management.ts';
import { checkEsxFault } from './esx.ts';
import { refuseFault, type FaultRule } from './fault-rule.ts';
import { FAULT_RULES } from './fault-table.ts';
import { checkPoolFault } from './pools.ts';

const TABLES = {
  host: 'hosts',
  network: 'networks',
  lun: 'luns',
  array: 'arrays',
  vm: 'vms',
  cluster: 'clusters',
  server: 'servers',
  site: 'sites',
  siteLink: 'siteLinks',
} as const;
const UNKNOWN: Record<TargetKind, RefusalCode> = {
  host: 'unknown-host',
  network: 'unknown-network',
  lun: 'unknown-lun',
  array: 'unknown-array',
  vm: 'unknown-vm',
  cluster: 'unknown-cluster',
  server: 'unknown-server',
  site: 'unknown-site',
  siteLink: 'unknown-site-link',
};

type Target = [name: string, is: TargetKind, id: string];

const targetsOf = (fault: Fault): Target[] =>
  faultValues(fault).flatMap(([name, field, value]): Target[] =>
    isTarget(field) ? [value].flat().map((id): Target => [name, field.is, String(id)]) : [],
  );

const nameOf = (world: ReadWorld, is: TargetKind, id: string): string => world[TABLES[is]][id].name;

/** "HVNODE02", or "HVNODE02, LAN" where more than one thing is hit. */
const subjectOf = (world: ReadWorld, fault: Fault): string =>
  faultSubject(fault, (id) => nameOf(world, id.split(':')[0] as TargetKind, id));

/**
 * Returns the rule for a fault's kind. The cast is needed because the type of the whole table is too wide for the
 * compiler.
 */
const ruleOf = <K extends FaultKind>(fault: FaultOf<K>): FaultRule<K> =>
  FAULT_RULES[fault.kind] as FaultRule<K>;

const checkTargetExists = (world: ReadWorld, fault: Fault): Refusal | null => {
  const missing = targetsOf(fault).find(([, is, id]) => !Object.hasOwn(world[TABLES[is]], id));
  return missing ? refuseFault(UNKNOWN[missing[1]], missing[0], { id: missing[2] }) : null;
};

const checkAmount = (fault: Fault): Refusal | null => {
  const wrong = faultValues(fault).find(
    ([, field, value]) =>
      isAmount(field) &&
      !(Number.isInteger(value) && Number(value) >= field.min && Number(value) <= field.max),
  );
  if (!wrong) return null;
  const [name, field, value] = wrong as [string, Extract<FaultField, { min: number }>, number];
  return refuseFault('amount-out-of-range', name, {
    what: field.label,
    value,
    least: field.min,
    most: field.max,
  });
};

const checkNotActive = (world: ReadWorld, fault: Fault): Refusal | null => {
  const active = Object.values(world.faults).some((other) => sameFault(other.fault as Fault, fault));
  return active && !ruleOf(fault).again?.(world, fault)
    ? refuseFault('fault-already-active', targetsOf(fault).at(0)?.[0] ?? 'kind', {
        subject: subjectOf(world, fault),
      })
    : null;
};

const checkPossible = (world: ReadWorld, fault: Fault): Refusal | null => {
  const onEsx = checkEsxFault(world, fault);
  return onEsx === undefined ? (checkPoolFault(world, fault) ?? ruleOf(fault).check(world, fault)) : onEsx;
};

export const checkFault = (world: ReadWorld, fault: Fault): Refusal | null =>
  checkTargetExists(world, fault) ??
  checkAmount(fault) ??
  checkNotActive(world, fault) ??
  checkPossible(world, fault);

const emitFaultEvent = (
  ctx: Ctx,
  kind: 'faultInjected' | 'faultHealed',
  fault: Fault,
  cause?: CauseId,
): SimEventId => {
  // If two targets have the same kind, the event names the first.
  const ids = Object.fromEntries(
    targetsOf(fault)
      .map(([, is, id]): [string, string] => [is, id])
      .toReversed(),
  ) as Ids;
  const { label } = FAULT_CATALOGUE[fault.kind];
  return ctx.emit(kind, ids, {
    data: { fault: label, subject: subjectOf(ctx.world, fault), kind: fault.kind },
    cause,
  });
};

/** Injects a fault. A lasting fault stays active until healed, and its id is returned. */
export const applyFault = (ctx: Ctx, fault: Fault): FaultId | null => {
  const because = emitFaultEvent(ctx, 'faultInjected', fault);
  let id: FaultId | null = null;
  if (FAULT_CATALOGUE[fault.kind].heal !== null) {
    id = `fault:${ctx.newNumber('fault')}`;
    ctx.add('faults', newFault({ id, fault: { ...fault }, since: ctx.world.now, because }));
  }
  ruleOf(fault).inject(ctx, fault, because);
  return id;
};

/** `because` is the event that ends the fault, if it ends without a repair. */
export const heal = (ctx: Ctx, id: FaultId, because?: CauseId): void => {
  const { since } = ctx.world.faults[id];
  const fault = ctx.world.faults[id].fault as Fault;
  const cause = emitFaultEvent(ctx, 'faultHealed', fault, because);
  ctx.remove('faults', id);
  ruleOf(fault).heal(ctx, fault, cause, since);
};
