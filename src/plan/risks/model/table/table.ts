/** Each service against the six failures, as played on the setup of a datacenter. See docs/risks.md. */
import type { SimMs } from '../../../../simulation/domain/units.ts';
import type { FailureKind } from '../../../../simulation/domain/failures/strike.ts';
import type { ServiceRow } from '../../../../simulation/domain/failures/judge.ts';
import type { RunbookFailure } from '../../../../simulation/domain/failures/runbook.ts';
import type { Cell, Column, CopyRow, Assumption } from '../../../../simulation/domain/failures/outcome.ts';
import type { FixLabels } from '../fix-text.ts';
import type { FixCandidate } from '../../../../simulation/domain/replay/applied-change.ts';
import type { OpenQuestion } from '../in-risks.ts';
import type { ImportFindings } from '../analysis.ts';
import type { Scenario } from '../../../../simulation/domain/scenario.ts';

/** A real test. `simulatedMs` is the time of the same restore or failure here. */
export type TestRow = {
  date: string;
  what: string;
  store: string | null;
  failure: RunbookFailure | null;
  passed: boolean | null;
  tookMs: SimMs | null;
  simulatedMs: SimMs | null;
};

export type PriceLine = { text: string; amount: number; source: string };

export type CellChange = { before: Cell; after: Cell };

/** The smallest fix of one or more failures. */
export type Purchase = {
  kind: string;
  title: string;
  /** Only for a change of hardware or of the cluster. */
  fix?: FixLabels & { trial: FixCandidate };
  /** By failure: what it does for the service that fares worst, in the case in which it does. */
  gains: Partial<Record<FailureKind, CellChange>>;
  /** For the years of the comparison, in the currency of the table. `perYear` is set for a subscription. */
  price: number;
  perYear: number | null;
  /** Empty for a setting. */
  lines: PriceLine[];
  /** The cells of the table that it changes, the most important first. */
  changes: CellChange[];
  /** The setup with it, and the failures that were played on that. */
  setup: Scenario;
  columns: RiskTable['columns'];
};

export type RiskTable = {
  name: string;
  currency: string;
  machines: number;
  /** In the order of recovery. */
  services: ServiceRow[];
  /** A column is left out until it is played. */
  columns: Partial<Record<FailureKind, Column>>;
  copies: CopyRow[];
  /** Newest first. Empty until all columns are played. */
  tests: TestRow[];
  /** The machines that hold data and have neither a backup nor a replica. */
  unprotected: string[];
  /** The stores and the physical domain controllers whose place was not entered. */
  unplaced: string[];
  /** Those of the worst failures first. They arrive one by one, after the columns. */
  purchases: Purchase[];
  /** What was guessed about the datacenter, then the times that move the results most. Empty until all columns are played. */
  assumptions: Assumption[];
  /** What the table of an import cannot show, in sentences. */
  caveats: string[];
  /** For an import: the sentences of its verdict, which rests on the files alone, and what they leave open. */
  imported: { verdict: string[]; questions: OpenQuestion[]; findings: ImportFindings } | null;
  isComplete: boolean;
};

/** `setup` is what `setupOf` returns. `playsAll`: also the cases that cannot differ. */
export type TableJob = { setup: Scenario; withoutPurchases?: boolean; playsAll?: boolean };

export type PlayedTable = { table: RiskTable; setup: Scenario };
