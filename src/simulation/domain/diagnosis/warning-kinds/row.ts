/** A kind of warning is one row in a table of this folder. Only its check is elsewhere, in the engine. */
import type { FaultKind } from '../../faults.ts';
import type { AnyId, ArrayId, LunId, VmId } from '../../ids.ts';
import type { EntityOf } from '../../records.ts';
import type { ProblemPredicate } from '../predicate.ts';
import type { Warning, WarningState } from '../warnings.ts';
import type { TextContext } from '../wording.ts';

/**
 * `serious`: users have lost something. `warning`: they may with the next failure. `note`: an administrator intended
 * it.
 */
export type Severity = 'serious' | 'warning' | 'note';

/** Without a `subject`, the sentence begins with the warning's LUNs, else its hosts, else its object. */
export type WarningPhrase = [severity: Severity, predicate: string | ProblemPredicate, subject?: string];

export type MarkedRecords = {
  arrays: ReadonlyMap<ArrayId, EntityOf<'arrays'>>;
  luns: ReadonlyMap<LunId, EntityOf<'luns'>>;
  vms: ReadonlyMap<VmId, EntityOf<'vms'>>;
};

export type WarningRow<Finding> = {
  /** A forecast also describes bare findings, which have no causes and no action yet. */
  phrase: (it: Finding & Partial<WarningState>, textContext: TextContext) => WarningPhrase;
  /**
   * What a learner sees while a drill is unfinished: the states that Windows shows. Problems that no virtual machine or
   * node has noticed yet are for the learner to find. A function returns the fields that differ, or null to hide it.
   */
  inDrill: 'shown' | 'hidden' | ((it: Finding & WarningState) => Partial<Warning> | null);
  /** Needed if the warning can stand beside another one of the same object. See `topicsOf`. */
  topic?: string;
  /**
   * Causes that would only repeat the phrase. They are still named beside another cause, which would otherwise seem to
   * be the only one.
   */
  obvious?: readonly FaultKind[];
  /**
   * Returns other objects whose rows show the warning, too. The tree has no LUNs, and Storage no rows for arrays, so
   * each represents the other.
   */
  alsoMarks?: (it: Finding, records: MarkedRecords) => readonly (AnyId | undefined)[];
};

export type WarningRows<Finding extends { kind: string }> = {
  [K in Finding['kind']]: WarningRow<Finding & { kind: K }>;
};
