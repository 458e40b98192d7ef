/** Says why a service takes as long as it does, or does not come back. */
import type { MissingEntry } from '../../../../simulation/domain/backup/stores.ts';
import { listed, capitalizeFirst } from '../../../../simulation/domain/text/listed.ts';
import { sentences } from '../../../../simulation/domain/diagnosis/wording.ts';
import { shortRetentionText } from './attack.ts';
import { playOf } from './copies.ts';
import type { RiskTable } from './table.ts';
import { type Strike, isEveryday, subjectText } from '../../../../simulation/domain/failures/strike.ts';
import { spanText, roundedTimeText } from '../../../../simulation/domain/targets/time-text.ts';
import type { Cell, Play, Wait, DownReason } from '../../../../simulation/domain/failures/outcome.ts';
import { phraseOf, afterText, spokenName } from './text.ts';
import { formatQuantity, formatPercent } from '../../../../lib/format/format.ts';

export const playIn = ({ columns }: RiskTable, strike: Strike): Play =>
  playOf(columns[strike.failure]!, strike)!;

/** For one or two failures that leave machines without a copy. */
export const noCopyCause = (table: RiskTable, strikes: readonly Strike[]): string => {
  const stores = table.copies.filter(({ kind }) => kind === 'store');
  if (stores.length === 0) return 'There is no backup.';
  const plays = strikes.map((strike) => playIn(table, strike));
  const isGone = (key: string) => plays.every(({ fates }) => ['destroyed', 'encrypted'].includes(fates[key]));
  if (stores.every(({ key }) => isGone(key))) {
    const destroys =
      strikes.length > 1 ? 'Both destroy' : `${capitalizeFirst(phraseOf(strikes[0]))} destroys`;
    const which = stores.length > 1 ? 'all backup stores' : 'the only backup store';
    return `${destroys} ${which}: ${listed(stores.map(({ name }) => name))}.`;
  }
  if (strikes.length > 1) return noCopyCause(table, strikes.slice(0, 1));
  return `${afterText(strikes[0])}, no copy of ${lostText(plays[0])} is left.`;
};

/** Names what has no copy. It is empty if everything has one. */
export const lostText = ({ isDirectoryLost, withoutCopy }: Play): string =>
  listed([...(isDirectoryLost ? ['the directory'] : []), ...withoutCopy]);

export const unknownCause = ({ unplaced, copies }: RiskTable, missing: MissingEntry): string =>
  ({
    backups: 'No backup is entered.',
    place: `The place of ${listed(unplaced)} is not entered.`,
    role: 'Only an assumed domain controller would have the directory.',
    test: copies
      .flatMap(({ name, failedOn }) => (failedOn ? `The test of ${name} on ${failedOn} failed.` : []))
      .join(' '),
  })[missing];

const lengthOf = ({ steps }: Play, kind: Play['steps'][number]['kind']): string => {
  const step = steps.find((it) => it.kind === kind);
  return step ? `, which takes about ${roundedTimeText(step.toMs - step.fromMs)}` : '';
};

const awaitedBy = ({ lastMachine }: Cell): string => lastMachine ?? 'its machines';

/** Each completes "… waits ". */
const WAITS: Record<Exclude<Wait, 'nothing' | 'noCopy'>, (play: Play, cell: Cell) => string> = {
  restart: (_, { lastMachine }) =>
    lastMachine ? `for ${lastMachine} to restart` : 'for another machine to take over',
  migration: () => 'while its machines move away and back, without live migration',
  updates: (_, { lastMachine }) => `for the updates, because ${lastMachine} cannot leave its host`,
  failover: () => 'for the decision to fail over, and for the start of the copies',
  hardware: (play) =>
    isEveryday(play.strike.failure)
      ? `for the repair of ${subjectText(play.strike)}${lengthOf(play, 'repair')}`
      : `for new hardware${lengthOf(play, 'replace')}`,
  equipment: (play, { lastMachine, service }) => {
    if (play.breakIn) return `for ${lastMachine}, which is off until the attack is contained`;
    const { toMs } = play.steps.find(({ services }) => services.includes(service))!;
    return `for ${lastMachine} to be replaced, which takes about ${spanText(toMs)}`;
  },
  directory: (play) => `for the directory to be rebuilt${lengthOf(play, 'directory')}`,
  containment: (play) => `for the attack to be contained${lengthOf(play, 'contain')}`,
  restore: (_, cell) => `for the restore of ${awaitedBy(cell)}, after all that comes before`,
  installation: (_, cell) => `for ${awaitedBy(cell)} to be reinstalled, for lack of a copy`,
  staysDown: () => 'for a repair that the recovery plan does not find',
};

const lossCause = ({ losing, lostWorkMs }: Cell): string =>
  `The newest surviving copy${losing ? ` of ${listed(losing)}` : ''} can be ${roundedTimeText(lostWorkMs!)} old.`;

/**
 * Says why machines stay down. Gives only the first reason, or a short summary.
 */
const reasonText = (reasons: readonly DownReason[]): string => {
  const are = (kind: string) => reasons.length > 0 && reasons.every((it) => it.kind === kind);
  if (reasons.length > 1 && are('memory')) return 'The other hosts have too little memory.';
  const rest = reasons.slice(1).flatMap(({ vms }) => vms).length;
  return sentences(
    reasons.at(0)?.text,
    rest > 0 && `${formatQuantity(rest, 'more stays', 'more stay')} down, too.`,
  );
};

export const causeOf = (table: RiskTable, cell: Cell): string => {
  const { service, waitsFor, strike, misses, needsDirectory, unknown, overload } = cell;
  const [play, name] = [
    playIn(table, strike),
    spokenName(service) === service ? service : capitalizeFirst(spokenName(service)),
  ];
  if (unknown) return unknown === 'files' ? play.doubt!.text : unknownCause(table, unknown);
  if (waitsFor === 'noCopy') return noCopyCause(table, [strike]);
  if (misses.lostWork && !misses.downtime) return lossCause(cell);
  if (overload && !misses.downtime)
    return `The hosts that are left need ${formatPercent(overload.share)} of their processors.`;
  if (waitsFor === 'nothing')
    return play.services.every((it) => it.downtimeMs === 0)
      ? 'Every service keeps running.'
      : `${name} keeps running.`;
  if (play.isFromFiles) return reasonText(play.reasons);
  const who = needsDirectory && waitsFor !== 'directory' ? `${name} needs the directory, and so` : name;
  return sentences(
    `${who} waits ${WAITS[waitsFor](play, cell)}.`,
    // The loss of any other part is its own reason.
    !strike.part &&
      strike.failure !== 'storage' &&
      ['hardware', 'updates'].includes(waitsFor) &&
      reasonText(play.reasons),
    waitsFor === 'directory' && play.breakIn!.tooShort.length > 0 && shortRetentionText(play),
    misses.lostWork && lossCause(cell),
  );
};
