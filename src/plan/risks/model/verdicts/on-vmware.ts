/** The verdict for a cluster as it is on VMware. */
import { sum } from '../../../../lib/format/numbers.ts';
import type { ImportEvidence } from '../../../../simulation/domain/import/evidence.ts';
import type { CaseCell } from '../analysis.ts';
import { evidenceText } from '../evidence-text.ts';
import {
  assumed,
  blindSpots,
  doubtsOf,
  inventoryGapOf,
  gapsOfHa,
  isTooOptimistic,
  verdictScopeOf,
  type InventoryGap,
  type VerdictScope,
} from '../gaps.ts';
import { anyOf, memorySize } from '../text.ts';
import {
  combineStatements,
  leadingStatementsOf,
  present,
  type VerdictAnswer,
  type VerdictStatement,
} from './statements.ts';
import { capacityStatementOf, hostCases, lastNodeLost, unexplained } from './host-losses.ts';
import { apartText, playedStatementOf, oversizedText } from './as-played.ts';
import { asShown, verdictWarningsOf } from './as-shown.ts';
import { MINUTE } from '../../../../simulation/domain/units.ts';

const OVERCOMMITS: InventoryGap = {
  lacks:
    'the machines have more memory than the other hosts can take, and VMware overcommits memory, which is not simulated',
  next: 'Compare their active and reserved memory with what is left.',
};

const NOT_OF_VMWARE: InventoryGap = {
  lacks: 'the play on Hyper-V fails for a reason that VMware does not have, and VMware HA is not played',
  next: '',
};

const OF_VSAN: InventoryGap = {
  lacks: 'vSAN loses drives with each host, and the files lack its storage policies',
  next: 'Check how many failures the storage policies of vSAN tolerate.',
};

const lacksMemory = (scope: VerdictScope, countsTurnedOff = true): boolean =>
  (countsTurnedOff && scope.shown('no-room').length > 0) ||
  unexplained(scope).some(({ reasons }) =>
    reasons.some(({ kind }) => kind === 'memory' || kind === 'parked'),
  );

/** Returns a case as if the machines that lack memory came back after `downtimeMs`. */
const withEnoughMemory = (cell: CaseCell, downtimeMs: number): CaseCell => {
  const reasons = cell.reasons.filter(
    ({ kind, isHighlyAvailable }) => kind !== 'memory' || !isHighlyAvailable,
  );
  if (cell.verdict !== 'down' || reasons.length === cell.reasons.length) return cell;
  const down = new Set(reasons.flatMap(({ vms }) => vms));
  return {
    ...cell,
    reasons,
    machines: cell.machines.map((it) =>
      down.has(it.name) ? it : { ...it, downtimeMs: it.downtimeMs ?? downtimeMs },
    ),
    verdict: reasons.some((it) => it.isHighlyAvailable) ? 'down' : 'recovers',
  };
};

const overcommitted = ({ analysis, cluster }: VerdictScope): VerdictScope => {
  const cells = analysis.cells.map((cell, place) =>
    cell && analysis.cases[place].cluster === cluster ? withEnoughMemory(cell, 0) : cell,
  );
  return verdictScopeOf({ ...analysis, cells }, cluster);
};

/** Whether the memory in use fits without the largest host, and no machine is larger than every remaining host. */
const fitsByUse = (scope: VerdictScope, { neededMB = 0, hasMB = Infinity }: ImportEvidence): boolean =>
  hasMB < Infinity && neededMB <= hasMB && capacityStatementOf(scope)?.oversized.length === 0;

/** Describes a shortage of memory. Hosts are named only if their sizes are still those of the imported files. */
const shortText = (scope: VerdictScope, neededMB: number, hasMB: number): string => {
  const idle = new Set(scope.analysis.imported!.idle.map(({ host }) => host));
  const hosts = scope.shown('host-use').filter(({ host }) => !idle.has(host!));
  const sizes = hosts.map((it) => it.hasMB ?? NaN);
  const isAsRead = Math.abs(sum(sizes) - Math.max(...sizes) - hasMB) < 1_024;
  const short = hosts.flatMap(({ host }, i) => (isAsRead && neededMB > sum(sizes) - sizes[i] ? host! : []));
  const differ = hosts.some(({ host }, i) => short.includes(host!) && Math.max(...sizes) - sizes[i] >= 1_024);
  const loss = short.length > 0 ? anyOf(short, 'hosts') : 'its largest host';
  return `Is short of memory after the loss of ${loss}: ${memorySize(neededMB)} are in use, and ${memorySize(hasMB)} would be left${differ ? ' without the largest' : ''}.`;
};

const BY_USE =
  'The memory in use fits, but not all that is assigned, so this relies on overcommitment, which reservations can forbid.';

/**
 * Derives the verdict from the Hyper-V simulation, because VMware HA is not simulated. If the configured memory fits on
 * the other hosts on Hyper-V, it also fits on VMware. Since VMware overcommits, it is also enough that the memory in
 * use fits, unless one machine is larger than every remaining host.
 */
export const verdictOnVmware = (asOnHyperV: VerdictScope, today: ImportEvidence): VerdictAnswer => {
  const { neededMB = 0, hasMB = Infinity } = today;
  const { host, oversized } = capacityStatementOf(asOnHyperV) ?? {};
  const fits = fitsByUse(asOnHyperV, today);
  const scope = fits ? overcommitted(asOnHyperV) : asOnHyperV;
  const { all } = hostCases(scope);
  const no = (why: string): VerdictStatement => ({
    survives: false,
    text: `Does not survive the loss of a host. ${why}`,
  });
  const kinds = new Set(unexplained(scope).flatMap(({ reasons }) => reasons.map(({ kind }) => kind)));
  const doubts = doubtsOf(scope);
  const isLast = lastNodeLost(scope) !== undefined;
  const isShort = all > 1 && !isLast && neededMB > hasMB && doubts.length === 0;
  const isTooLarge = !isLast && doubts.length === 0 && oversized?.some(({ usesMore }) => usesMore) === true;
  const capacityGap = oversized?.length
    ? { lacks: oversizedText(scope), next: 'VMware restarts a machine only if its reservation fits.' }
    : OVERCOMMITS;
  const lacksCapacity = lacksMemory(scope, !fits);
  const isUnsure =
    all > 1 && (lacksCapacity || [...kinds].some((kind) => kind !== 'idle' && kind !== 'noOwner'));
  const statements = present(
    ...scope.shown('ha-off', 'monitoring-off').map((it) => no(evidenceText(it))),
    isShort && { survives: false, isOnlyShort: true as const, text: shortText(scope, neededMB, hasMB) },
    isTooLarge && { survives: false, text: `Does not survive the loss of ${host}: ${oversizedText(scope)}.` },
    ...asShown(scope),
    doubts.length === 0 && !isUnsure && playedStatementOf(scope),
  );
  const gaps = [
    ...assumed(scope, 'ha').map((it) => inventoryGapOf(it, scope)),
    ...doubts,
    ...present(
      doubts.length === 0 &&
        isUnsure &&
        !isShort &&
        !isTooLarge &&
        (lacksCapacity ? capacityGap : NOT_OF_VMWARE),
    ),
    ...gapsOfHa(scope),
    ...blindSpots(scope),
    ...assumed(scope, 'vsan').map(() => OF_VSAN),
  ];
  const isos = scope.shown('local-iso').filter(({ host }) => host === undefined);
  const isByUse =
    fits && lacksMemory(asOnHyperV) && leadingStatementsOf(statements, gaps).at(0)?.survives === true;
  const warnings = [
    isByUse ? BY_USE : '',
    apartText(scope, statements, gaps),
    ...verdictWarningsOf(scope, scope.shown('admission-off'), isos),
  ];
  const statement = combineStatements(statements, isLast ? [] : gaps, warnings);
  const played =
    statement.survives === null && !isUnsure && assumed(scope, 'hosts').length === 0
      ? playedStatementOf(scope)
      : null;
  return {
    ...statement,
    ifAssumed: played?.survives && !isTooOptimistic(scope) && gapsOfHa(scope).length === 0 ? played.text : '',
  };
};

/** Our assumption for a restart by VMware HA where no machine restarts on Hyper-V: about as long as those take. */
export const HA_RESTART_MS = 6 * MINUTE;
