/** The one rule for what is private. Exports for others ask before they send it, and the one file before it stores it. */
import { hasEnteredMoney } from '../business-figures/entered-money.ts';
import type { Scenario } from '../scenario.ts';
import { hasRunbook } from '../failures/runbook.ts';
import { hasProposalTexts } from '../targets/proposal.ts';

/** Matches the name of an assessed datacenter, the only mark that earlier versions of the assessment left. */
export const ASSESSED = /^[\d,]+\sconverted\sservers? on [\d,]+ hosts/;

/**
 * Whether a datacenter has the names of real servers. Unless its file says otherwise, this is true for imported and
 * assessed datacenters.
 */
export const hasRealNames = (
  datacenter: Partial<Pick<Scenario, 'name' | 'assumptions' | 'realNames'>>,
): boolean =>
  datacenter.realNames ?? (datacenter.assumptions !== undefined || ASSESSED.test(datacenter.name ?? ''));

/**
 * Whether a datacenter has real names, entered money, or the texts of a runbook or a proposal. `work` is any plain
 * data that goes with it, such as its actions.
 */
export const isPrivate = (datacenter: Parameters<typeof hasRealNames>[0], work?: unknown): boolean =>
  hasRealNames(datacenter) ||
  hasEnteredMoney([datacenter, work]) ||
  hasRunbook([datacenter, work]) ||
  hasProposalTexts([datacenter, work]);

/** Like `isPrivate`, for a drill file. */
export const isPrivateDrill = (file: unknown): boolean =>
  isPrivate(new Object(Reflect.get(new Object(file), 'datacenter')), file);
