import type { HourOrigin } from '../business-figures/money.ts';
import { type TargetName, type Targets, PRESETS, presetOf, FIRST_TARGETS } from './targets.ts';
import type { ProposalEntries } from './proposal.ts';

export type StoredTargets = {
  /** Left out: no design is recommended. */
  targets?: Targets;
  /** The author of the file guessed the targets. Cleared when the user changes one. */
  targetsAssumed?: boolean;
  /** Whether only future spending counts. Default: true only for an import. */
  alreadyOwned?: boolean;
  /**
   * Whether the shared storage must stay. Default: true only for an import, and only if a design then meets the
   * targets.
   */
  keepsStorage?: boolean;
  /** Whether VMware must stay. */
  keepsPlatform?: boolean;
  proposal?: ProposalEntries | undefined;
};

/** Leaves out what is not set, so that a datacenter without targets keeps its hash. */
export const storedTargets = ({
  targets,
  targetsAssumed,
  alreadyOwned,
  keepsStorage,
  keepsPlatform,
  proposal,
}: StoredTargets): StoredTargets => ({
  ...(targets && { targets }),
  ...(targetsAssumed && { targetsAssumed }),
  ...(alreadyOwned !== undefined && { alreadyOwned }),
  ...(keepsStorage !== undefined && { keepsStorage }),
  ...(keepsPlatform && { keepsPlatform }),
  ...(proposal && { proposal }),
});

/** All that a recommendation needs besides the simulated designs. */
export type PresentTargets = {
  targets: Targets | null;
  targetsAssumed: boolean;
  alreadyOwned: boolean;
  keepsStorage: boolean | null;
  keepsPlatform: boolean;
  /** The cost of a working hour with all virtual machines down, and the source of that figure. */
  workingHour: number;
  hourFrom: HourOrigin;
};

export const TARGET_LABELS: Record<TargetName, string> = {
  hostMinutes: 'Downtime allowed if a host or switch fails',
  storageMinutes: 'Downtime allowed if storage fails',
  siteMinutes: 'Downtime allowed after a fire or destroyed storage',
  patchingMinutes: 'Downtime allowed for patching',
  lostWorkMinutes: 'Lost work allowed',
  attackMinutes: 'Downtime allowed after ransomware',
  attackLostWorkMinutes: 'Lost work allowed after ransomware',
};

/** Returns a value for each target, always in the same order, on which the hash depends. */
export const forEachTarget = <T>(valueOf: (name: TargetName) => T): Record<TargetName, T> =>
  Object.fromEntries(Object.keys(TARGET_LABELS).map((name) => [name, valueOf(name as TargetName)])) as Record<
    TargetName,
    T
  >;

/** Targets that lack those for an attack get them from their preset, or else from Standard. */
export const withAttackTargets = (given: { [Name in TargetName]?: number | null | undefined }): Targets => {
  const { targets } = PRESETS[presetOf(given as Partial<Targets>, FIRST_TARGETS) ?? 'standard'];
  return forEachTarget((name) => (given[name] === undefined ? targets[name] : given[name]));
};
