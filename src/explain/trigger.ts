/** What began an outage, in words. What keeps it going is the diagnosis, and is told apart from this. */
import type { Cause } from '../domain/causes.ts';
import type { Blocker, Diagnosis, Obstacle } from '../domain/diagnosis.ts';
import { capitalized, clauses } from '../domain/diagnosis/wording.ts';
import type { NameOf } from '../domain/fact-text.ts';
import { FAULT_CATALOGUE, type FaultKind } from '../domain/faults.ts';
import { listed } from '../domain/listed.ts';
import type { ActiveFault } from '../domain/records/management.ts';
import type { DatacenterState, Tables } from '../store/datacenter-store.ts';
import { compareTexts } from '../ui/natural-order.ts';

/** What a clause is about: the name in front, or else the host or virtual machine inside it. */
const nameIn = ({ subject, text, ids }: Cause, nameOf: NameOf): string =>
  subject ||
  ([ids.vm, ids.host].map((id) => (id ? nameOf(id) : '')).find((it) => it && text.includes(it)) ?? '');

const inPlural = (rest: string): string =>
  rest
    .replace(/^ was /, ' were ')
    .replace(/^ has /, ' have ')
    .replace(/ its (.+)/, ' their $1s');

/** Returns the causes as one clause: "HVNODE01 and HVNODE02 lost power", instead of the same words twice. */
export const causesText = (causes: readonly Cause[], nameOf: NameOf): string => {
  // The sides of several splits cannot be told in one sentence.
  const split = causes.findLast(({ fault }) => fault === 'split');
  const parts = causes
    .filter((cause) => cause.fault !== 'split' || cause === split)
    .map((cause) => {
      const name = nameIn(cause, nameOf);
      const at = cause.text.indexOf(name);
      return { before: cause.text.slice(0, at), name, after: cause.text.slice(at + name.length) };
    });
  const alike = Map.groupBy(parts, ({ before, after }) => JSON.stringify([before, after]));
  let last = '';
  return clauses(
    [...alike.values()].map((all) => {
      const [{ before, after }] = all;
      const names = [...new Set(all.map(({ name }) => name))].sort(compareTexts);
      const who = `${names.length > 1 ? before.replace(/(process|application|resource)(?= o[fn] $)/, (word) => (word === 'process' ? 'processes' : `${word}s`)) : before}${listed(names)}`;
      const isAgain = who !== '' && who === last;
      last = who;
      return `${isAgain ? 'then' : who}${before === '' && names.length > 1 ? inPlural(after) : after}`;
    }),
  );
};

export const causesSentence = (causes: readonly Cause[], nameOf: NameOf): string => {
  if (causes.length === 0) return '';
  const text = causesText(causes, nameOf);
  return `${text === causes[0].text ? causes[0].sentence : capitalized(text)}.`;
};

const BACK: Partial<Record<FaultKind, [one: string, several: string]>> = {
  nodePowerLoss: ['has power again', 'have power again'],
  arrayDown: ['is back', 'are back'],
  lunLost: ['is back', 'are back'],
};

export const isRepaired = ({ id, fault }: Cause, { faults }: Tables): boolean =>
  fault !== null &&
  FAULT_CATALOGUE[fault].heal !== null &&
  ![...faults.values()].some(({ because }) => because === id);

/** What to say instead of the causes if all of their faults have been repaired; otherwise null. */
export const repairedText = (causes: readonly Cause[], tables: Tables): string | null => {
  // The same may have happened again since.
  const isBack = ({ fault: { kind } }: ActiveFault) => causes.some(({ fault }) => fault === kind);
  if (causes.length === 0 || !causes.every((cause) => isRepaired(cause, tables))) return null;
  if ([...tables.faults.values()].some(isBack)) return null;
  const verbs = causes.every(({ fault }) => fault === causes[0].fault) ? BACK[causes[0].fault!] : undefined;
  if (!verbs && tables.faults.size > 0) return null;
  if (!verbs) return `The original ${causes.length === 1 ? 'fault has' : 'faults have'} been repaired.`;
  const names = [...new Set(causes.map(({ subject }) => subject))].sort(compareTexts);
  return `${listed(names)} ${verbs[Number(names.length > 1)]}.`;
};

/** The faults that the text of a blocker describes. */
const DESCRIBES: Partial<Record<Blocker['kind'] | Obstacle['kind'], readonly FaultKind[]>> = {
  noVirtualNetwork: ['virtualNetworkMissing'],
  noLink: ['nicFailure'],
  networkDown: ['networkDown'],
  array: ['controllerFailover', 'prUnsupported'],
  applicationStopped: ['appCrash'],
  managementService: ['vmmsStop'],
  configuration: ['vmConfigCorrupt'],
  lun: ['lunLost'],
  notPresented: ['lunPathLoss'],
  noPath: ['hostStorageLoss', 'storagePathLoss', 'networkDown'],
};

/** Returns the causes that the present reasons do not say again in other words. */
export const untold = (causes: readonly Cause[], { clusters, machines }: Diagnosis): Cause[] => {
  // The reason of a stopped cluster names all nodes without power, also those whose loss took nothing down.
  const isPartOfMore = clusters.some(
    ({ stop, absent }) =>
      stop?.lacks === 'votes' &&
      absent.some(({ host, why }) => why === 'noPower' && !causes.some(({ ids }) => ids.host === host)),
  );
  const told = new Set<FaultKind | null>([
    ...clusters.flatMap(({ stop }) => stop?.cuts.map(({ kind }) => kind) ?? []),
    ...(clusters.some(({ stop }) => stop?.array) ? DESCRIBES.array! : []),
    // A LUN that is still in the way has a reason of its own.
    'lunFill',
    ...(isPartOfMore ? (['nodePowerLoss'] as const) : []),
    ...machines.flatMap(
      ({ blocker }) => DESCRIBES[blocker.kind === 'obstacle' ? blocker.obstacle.kind : blocker.kind] ?? [],
    ),
  ]);
  return causes.filter(({ fault }) => !told.has(fault));
};

const LEAVES: Partial<Record<FaultKind, string>> = {
  nodePowerLoss: 'no power',
  partition: 'cut off',
  guestHang: 'hung',
  arrayDown: 'is off',
};

/** Whether a text already says what this cause did: in the same words, or as the state that it left behind. */
export const isSaid = ({ fault, subject, text }: Cause, said: string): boolean => {
  const words = [text.slice(subject.length), fault ? LEAVES[fault] : text.replace(' was ', ' is ')];
  return said.includes(subject) && words.some((some) => some && said.includes(some));
};

const INSIDE: ReadonlySet<Blocker['kind']> = new Set([
  'guestHung',
  'applicationStopped',
  'idle',
  'unnoticed',
  'deciding',
]);

/**
 * A cause no longer matters if it was inside a virtual machine that something else keeps down now, or if it has been repaired
 * and others have not.
 */
export const mattering = (
  causes: readonly Cause[],
  { diagnosis, tables }: DatacenterState,
): readonly Cause[] => {
  const isMoot = ({ ids: { vm } }: Cause) =>
    diagnosis.machines.some(
      ({ vms, blocker }) => vm !== undefined && !INSIDE.has(blocker.kind) && vms.includes(vm),
    );
  const left = causes.filter((cause) => !isMoot(cause));
  const active = left.filter((cause) => !isRepaired(cause, tables));
  return active.length === 0 ? left : active;
};

/** The loss of a storage path takes virtual machines down if it was the last one. */
export const asOutage = (cause: Cause, { faults }: Tables): Cause => {
  const lost = [...faults.values()].filter(
    ({ fault }) => fault.kind === 'storagePathLoss' && fault.host === cause.ids.host,
  );
  if (cause.fault !== 'storagePathLoss' || lost.length < 2) return cause;
  const text = `${cause.subject} lost its last storage path`;
  return { ...cause, text, sentence: text };
};
