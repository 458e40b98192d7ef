/**
 * Describes what the simulation shows about the loss of a host: why the cluster does not survive it, or which machines
 * stay down although it does.
 */
import { formatCount, formatQuantity } from '../../../../lib/format/format.ts';
import { listed } from '../../../../simulation/domain/text/listed.ts';
import { staysDown } from '../analysis.ts';
import type { InventoryGap, VerdictScope } from '../gaps.ts';
import { assumed } from '../gaps.ts';
import { machinesCount, memorySize } from '../text.ts';
import type { VerdictStatement } from './statements.ts';
import {
  pinsOf,
  capacityStatementOf,
  hostCases,
  hostLossText,
  playedText,
  unexplained,
} from './host-losses.ts';
import type { DownReason } from '../../../../simulation/domain/failures/outcome.ts';

/**
 * Says what the cluster lacks, by the reason that machines stay down. `vms`: their names, or their number out of all
 * that are running.
 */
const LACKING: Partial<Record<string, (vms: string, isOne: boolean) => string>> = {
  memory: () => 'the other hosts have too little memory',
  parked: () => 'the other hosts have too little memory',
  votes: () => 'too few votes are left',
  noOwner: (vms) => `no other node may own ${vms}`,
  idle: (vms, isOne) => `${vms} ${isOne ? 'is' : 'are'} set not to start automatically`,
  apart: (vms) => `enforced anti-affinity leaves no node for ${vms}`,
  processors: (vms) => `the other hosts have too few processors for ${vms}`,
};

/** Names the machines that fit on no second host; empty if there are none. */
export const oversizedText = (scope: VerdictScope): string => {
  const { oversized = [], largestMB = 0 } = capacityStatementOf(scope) ?? {};
  const sizes = listed(oversized.map(({ name, ramMB }) => `${name} has ${memorySize(ramMB)}`));
  return oversized.length > 0 ? `${sizes}, and no other host more than ${memorySize(largestMB)}` : '';
};

const lackText = (scope: VerdictScope, reasons: readonly DownReason[], running: number): string => {
  const { all } = hostCases(scope);
  const oversized = new Set(capacityStatementOf(scope)?.oversized.map(({ name }) => name));
  if (all === 1) return 'the files have no other host that is running';
  const texts = Array.from(
    Map.groupBy(reasons, ({ kind }) => kind),
    ([kind, alike]) => {
      const vms = [...new Set(alike.flatMap((it) => it.vms))];
      const named =
        vms.length > 3 ? `${formatCount(vms.length)} of ${formatQuantity(running, 'machine')}` : listed(vms);
      if (kind === 'memory' && vms.every((name) => oversized.has(name))) return oversizedText(scope);
      if (kind === 'idle' && scope.shown('vmware').length > 0)
        return `the restart priority is Disabled for ${named}`;
      return LACKING[kind]?.(named, vms.length === 1) ?? alike[0].label.toLowerCase();
    },
  );
  return listed([...new Set(texts)]);
};

/** The machines that are not highly available, each with the host whose loss it does not survive. */
const apartIn = (scope: VerdictScope): Map<string, string> =>
  new Map(
    hostCases(scope).played.flatMap(({ subject, cell }) =>
      cell.machines.flatMap((it) =>
        staysDown(it) && !it.isHighlyAvailable ? [[it.name, subject] as const] : [],
      ),
    ),
  );

const NONE_AVAILABLE = 'Does not survive the loss of a host: no virtual machine is highly available.';

/**
 * Returns a warning that names the machines that are not highly available, for a verdict that is negative or open. A
 * plain "Survives" already names them. Machines on local storage are left out, because another warning covers them.
 */
export const apartText = (
  scope: VerdictScope,
  statements: readonly VerdictStatement[],
  gaps: readonly InventoryGap[],
): string => {
  const isKnown =
    statements.some(({ survives }) => survives) ||
    assumed(scope, 'clustered', 'placement', 'hosts', 'power-state').length === 0;
  const isUnsaid = statements.some(({ survives }) => survives === false) || (gaps.length > 0 && isKnown);
  if (!isUnsaid || statements.some(({ text }) => text === NONE_AVAILABLE)) return '';
  const local = new Set(scope.shown('local-only').flatMap(({ vms = [] }) => vms));
  const apart = [...apartIn(scope)].filter(([name]) => !local.has(name));
  if (apart.length === 1) return `${apart[0][0]} is not highly available and stays down with ${apart[0][1]}.`;
  const which = apart.length > 3 ? machinesCount(apart.length) : listed(apart.map(([name]) => name));
  return apart.length > 0 ? `${which} are not highly available and stay down with their hosts.` : '';
};

/** Returns the clause that limits a survival if some machines always stay down with their host; otherwise empty. */
export const exceptionText = (scope: VerdictScope): string => {
  const apart = [...apartIn(scope).keys()];
  const which = apart.length > 3 ? `${machinesCount(apart.length)} that` : `${listed(apart)}, which`;
  const fate = apart.length === 1 ? 'is not highly available and stays' : 'are not highly available and stay';
  return apart.length > 0 ? `, except for ${which} ${fate} down` : '';
};

/**
 * Returns the statement for a played survival, or a memory shortage: with Dynamic Memory, all machines may restart with
 * their startup RAM, but not regain the memory that they had.
 */
const survivalOf = (scope: VerdictScope): VerdictStatement => {
  const { neededMB = 0, leftMB = 0 } = capacityStatementOf(scope)?.assigned ?? {};
  return neededMB > leftMB && scope.shown('vmware', 'no-room').length === 0
    ? {
        survives: false,
        isOnlyShort: true,
        text: `Is short of memory after the loss of its largest host: ${memorySize(neededMB)} are assigned, and ${memorySize(leftMB)} would be left. The machines restart only with less than Dynamic Memory gives them now.`,
      }
    : { survives: true, text: `Survives the loss of any one host${exceptionText(scope)}.` };
};

/**
 * Returns the statement that follows from the played cases; null if the imported files already explain every case in
 * which the cluster fails.
 */
export const playedStatementOf = (scope: VerdictScope): VerdictStatement | null => {
  const [{ played, all }, lost] = [hostCases(scope), unexplained(scope)];
  // Machines are tied to the only host, so `asShown` already says "Does not survive". Add only the reason.
  if (lost.length > 0 && all === 1 && pinsOf(scope).length > 0)
    return { survives: false, text: 'The files have no other host that is running.' };
  if (lost.length > 0) {
    const loss = hostLossText(
      lost.map(({ subject }) => subject),
      all,
    );
    return {
      survives: false,
      text: `Does not survive the loss of ${loss}: ${lackText(
        scope,
        lost.flatMap(({ reasons }) => reasons),
        new Set(played.flatMap(({ cell }) => cell.machines.map(({ name }) => name))).size,
      )}.`,
    };
  }
  if (played.length < all) return { survives: null, text: playedText(played.length, all) };
  if (played.some(({ cell }) => cell.verdict === 'down')) return null;
  const down = played.flatMap(({ cell }) => cell.machines);
  if (down.length > 0 && down.every(({ isHighlyAvailable }) => !isHighlyAvailable))
    return { survives: false, text: NONE_AVAILABLE };
  return down.length > 0 ? survivalOf(scope) : { survives: null, text: 'No virtual machine is running.' };
};
