/** The user's choices for an import, and the review that the conversion returns. */
import type { Answers, OpenFact, ReadFact } from '../../inventory-facts/model/fact.ts';
import type { InventoryFinding, InventorySource } from './inventory.ts';

export type ImportChoices = {
  /** Answers by question key. An unanswered question takes its suggestion. */
  answers: Answers;
  /** The keys of the groups of hosts that are not imported. */
  leftOut: readonly string[];
  /** The datacenter's title. By default, it is named after its clusters or hosts. */
  title?: string;
};

/** All that the user gave to an import. */
export type ImportInput = { sources: readonly InventorySource[]; choices: ImportChoices };

export const SUGGESTED: ImportChoices = { answers: {}, leftOut: [] };

/** `changed`: the datacenter differs from the files. */
export type ReviewFinding = Omit<InventoryFinding, 'kind'> & { kind: InventoryFinding['kind'] | 'changed' };

/** The memory figures count only hosts that are on and virtual machines that run. */
export type GroupSize = {
  hosts: number;
  machines: number;
  running: number;
  hostMB: number;
  runningMB: number;
};

/** A cluster, or the stand-alone hosts. `size` is null if it is left out. */
export type GroupRow = { key: string; title: string; size: GroupSize | null };

export type ImportReview = {
  /** Largest first. */
  groups: GroupRow[];
  size: GroupSize;
  /** The facts that the files leave open, and some that they give. */
  questions: OpenFact[];
  read: ReadFact[];
  findings: ReviewFinding[];
};
