/**
 * An offer is an action that a menu, a card or a form shows before the user chooses it. The engine says whether it
 * would accept the action. Offers are sent as text, such as `startVm vm:1-500,vm:700` or `quickMigrate vm:3 host:2`.
 */
import type { Fault, FaultKind } from '../faults.ts';
import type { Refusal } from '../refusals.ts';
import type { ActionName, DirectAction } from '../actions.ts';

/** Actions with further fields. Such an offer is refused only for a reason that no value in its form would remove. */
export const FORM_ACTIONS = [
  'quickMigrate',
  'liveMigrate',
  'createCheckpoint',
  'restoreCheckpoint',
  'deleteCheckpoint',
  'addDisk',
  'removeDisk',
  'convertDisk',
  'expandDisk',
  'configureMemory',
  'cloneVm',
  'createTemplate',
  'restoreVm',
  'createGuestCluster',
  'failOverApplication',
  'resumeNode',
  'stopClusterService',
  'startMaintenanceMode',
  'changePowerPlan',
  'upgradeHost',
  'startInitialReplication',
  'suspendVmReplication',
  'resumeVmReplication',
  'addHostAdapter',
  'installFeatures',
  'createVirtualSwitch',
  'connectIscsi',
  'prepareDisk',
  'moveHost',
  'moveGroup',
  'configureGroup',
  'configureResource',
  'addNode',
  'changeQuorum',
  'configureHeartbeat',
  'configureRoles',
  'failOverSite',
  'presentLun',
  'extendLun',
  'changeDriveLetter',
] as const;
export type FormAction = (typeof FORM_ACTIONS)[number];

export type OfferedAction = DirectAction | FormAction;

/** Asks which values of one field of a form the engine would refuse, however the rest of the form is filled in. */
export type ChoicesQuestion = {
  /** The action or fault of the form. */
  of: ActionName | `fault:${FaultKind}`;
  field: string;
  /** The values that are already chosen, by field. For a list, that is its first entry. */
  given: Readonly<Record<string, string>>;
  /** Asks about this value alone. */
  only?: string | undefined;
};

/** `to`: the targets of a move, or LUNs for `addDisk` and `changeQuorum`. Empty if the form has yet to ask for one. */
export type Offer =
  | { action: OfferedAction; on: readonly string[]; to: readonly string[] }
  | { action: 'injectFault'; fault: Fault }
  | ({ action: 'choices' } & ChoicesQuestion);

export type OfferVerdict = {
  /** The objects for which the action would be accepted. */
  accepted: string[];
  /** The targets that would be accepted for at least one object, without those that are unfit. */
  targets: string[];
  /** Why the action would be refused for the first of the other objects. */
  refusal: Refusal | null;
  /**
   * Why a virtual machine would not run, or not be reachable, on the first unfit target that the cluster would still
   * accept.
   */
  unfit: string | null;
  /** For a question about choices: the values that would be refused. `accepted` then has all others. */
  refused?: string[];
};

/** The limit for one request. */
export const MAX_OFFERS = 200;

type Ids = string | Iterable<string>;

/** Joins ids with consecutive numbers into ranges, so that a selection of thousands fits into a URL. */
export const idsText = (ids: Ids): string => {
  if (typeof ids === 'string') return ids;
  const runs: { kind: string; from: number; to: number }[] = [];
  for (const id of ids) {
    const [kind, digits] = id.split(':');
    const [number, last] = [Number(digits), runs.at(-1)];
    if (last?.kind === kind && last.to + 1 === number) last.to = number;
    else runs.push({ kind, from: number, to: number });
  }
  return runs.map(({ kind, from, to }) => `${kind}:${from}${to === from ? '' : `-${to}`}`).join();
};

export const idsIn = (text = ''): string[] =>
  [...text.matchAll(/(\w+):(\d+)(?:-(\d+))?/g)].flatMap(([, kind, from, to = from]) =>
    Array.from({ length: Number(to) - Number(from) + 1 }, (_, i) => `${kind}:${Number(from) + i}`),
  );

export const offerText = (action: OfferedAction, on: Ids, to?: Ids): string =>
  `${action} ${idsText(on)}${to === undefined ? '' : ` ${idsText(to)}`}`;

export const faultOfferText = (fault: Fault): string => `injectFault ${JSON.stringify(fault)}`;

export const choicesOfferText = (question: ChoicesQuestion): string => `choices ${JSON.stringify(question)}`;
