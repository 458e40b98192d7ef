/**
 * Combines a verdict's statements, gaps (missing information) and warnings into one text. A VMware cluster gets a
 * second answer, for Hyper-V, which is shortened where it would repeat the first.
 */
import { sentences } from '../../../../simulation/domain/diagnosis/wording.ts';
import { gapsText, type InventoryGap } from '../gaps.ts';

export type ClusterVerdict = {
  /** null: the stand-alone hosts. */
  cluster: string | null;
  /** `as-is`: the cluster that the files describe. `on-hyper-v`: the same machines on a Hyper-V cluster. */
  answers: 'as-is' | 'on-hyper-v';
  /** "Prod as it is, on VMware". Empty for the only cluster, if that runs Hyper-V and has no change. */
  title: string;
  /** null: the files leave it open. */
  survives: boolean | null;
  /** The machines may restart with less memory than they have now, so "does not survive" would be too strong. */
  isOnlyShort?: true;
  text: string;
  ifAssumed: string;
  /** Neither a change nor an action has touched the cluster since the import. */
  isAsItIs: boolean;
  /** For the second answer about a cluster: its text without what the first one says. Empty if they are the same. */
  brief?: string;
};

/** `again` replaces `text` in the second answer about a cluster, if the first answer has the same text. */
export type VerdictStatement = Pick<ClusterVerdict, 'survives' | 'text' | 'isOnlyShort'> & { again?: string };
const lostIn = (statements: readonly VerdictStatement[]): VerdictStatement[] =>
  statements.filter(({ survives }) => survives === false);

/**
 * Returns the statements that an answer begins with: only the negative ones if there are any, or if there are gaps;
 * otherwise all.
 */
export const leadingStatementsOf = (
  statements: readonly VerdictStatement[],
  gaps: readonly InventoryGap[],
): readonly VerdictStatement[] =>
  lostIn(statements).length > 0 || gaps.length > 0 ? lostIn(statements) : statements;

type Parts = {
  lead: readonly VerdictStatement[];
  gaps: readonly InventoryGap[];
  warnings: readonly string[];
};

const textOf = ({ lead, gaps, warnings }: Parts, isLost = lostIn(lead).length > 0): string =>
  sentences(
    ...lead.map((it) => it.text),
    !isLost && gapsText('Cannot tell whether it survives the loss of a host', gaps),
    ...warnings,
    isLost && gapsText('Cannot tell the rest', gaps),
  );

/** Combines the parts of an answer. The `statements` come first, and any `gaps` turn a survival into "cannot tell". */
export const combineStatements = (
  statements: readonly VerdictStatement[],
  gaps: readonly InventoryGap[],
  warnings: readonly string[],
): VerdictStatement & { parts: Parts } => {
  const parts = {
    lead: leadingStatementsOf(statements, gaps),
    gaps,
    warnings: warnings.filter((it) => it !== ''),
  };
  const isOnlyShort = parts.lead.length > 0 && parts.lead.every((it) => it.isOnlyShort);
  return {
    survives: parts.lead.at(0)?.survives ?? null,
    ...(isOnlyShort && { isOnlyShort }),
    text: textOf(parts),
    parts,
  };
};

export const present = <T>(...all: (T | null | false)[]): T[] =>
  all.filter((it): it is T => it !== null && it !== false);

export type VerdictAnswer = VerdictStatement & Pick<ClusterVerdict, 'ifAssumed'> & { parts: Parts };

const statementsIn = ({ lead, gaps, warnings }: Parts): Set<string> =>
  new Set([...lead.map(({ text }) => text), ...gaps.map(({ lacks }) => lacks), ...warnings]);

export const briefOf = ({ survives, parts }: VerdictAnswer, first: VerdictAnswer): string => {
  const [earlier, own] = [statementsIn(first.parts), statementsIn(parts)];
  if (survives === first.survives && earlier.size === own.size && [...own].every((it) => earlier.has(it)))
    return '';
  const defaultText = survives ? 'Survives, too.' : 'Does not survive either.';
  const lead = new Set(parts.lead.map(({ text, again = defaultText }) => (earlier.has(text) ? again : text)));
  // Gaps are repeated unless all of the first answer's apply here too: "the reasons above" must not include one that
  // holds only on VMware.
  const hasAll = survives !== null || first.parts.gaps.every(({ lacks }) => own.has(lacks));
  const gaps = parts.gaps.filter(({ lacks }) => !hasAll || !earlier.has(lacks));
  const warnings = parts.warnings.filter((text) => !earlier.has(text));
  const isOpenAlike =
    survives === null && gaps.length === 0 && parts.lead.every(({ text }) => earlier.has(text));
  return sentences(
    ...(isOpenAlike ? ['Cannot tell, for the reasons above.'] : lead),
    textOf({ lead: [], gaps, warnings }, survives === false),
  );
};
