/** Reads a table of physical servers and assesses them. */
import { consolidationPriceOf } from './consolidation.ts';
import { assess, consolidationPlanOf } from '../model/assessment.ts';
import { NO_NAMES } from '../../../simulation/domain/import/names-in-files.ts';
import { basisOf, figureNamesOf } from '../../../simulation/domain/business-figures/figures.ts';
import type { Figures } from '../../../simulation/domain/business-figures/money.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { formatCount, formatQuantity } from '../../../lib/format/format.ts';
import { LIMITS } from '../../../simulation/scenario/limits.ts';
import { parseScenarioText } from '../../../simulation/scenario/parse.ts';
import { readBook } from '../../../lib/tables/read-book.ts';
import { readRecords } from '../../../lib/tables/records.ts';
import type { AssessmentAnswer, AssessmentFindings, AssessmentQuestion, TruncatedList } from './question.ts';
import { SAMPLE_TABLE } from './sample.ts';
import { SERVER_FIELDS } from './server-fields.ts';
import { serversIn } from './servers.ts';
import type { ClusterOs } from '../../../simulation/domain/versions/cluster-os.ts';
import type { CandidateVm } from '../model/candidates.ts';
import { type HostChoice, largestHostFor } from '../model/hosts.ts';
import { candidatesFileOf } from '../model/datacenter-file.ts';
import { cheapestClusterFor } from '../../options/worker/new-designs.ts';
import { toFile } from '../../../simulation/scenario/to-file.ts';

const LISTED = 100;
const truncated = <T>(all: readonly T[]): TruncatedList<T> => ({
  first: all.slice(0, LISTED),
  count: all.length,
});

const refused = (reason: string) => ({ datacenter: reason, scenario: null });

/** Leaves out the figures of the other price list: one of 2008 would put a later datacenter on that list. */
const figuresFor = (os: ClusterOs, entered: Partial<Figures> = {}): Partial<Figures> =>
  Object.fromEntries(
    figureNamesOf(basisOf({}, os).priceYear).flatMap((name) =>
      name in entered ? [[name, entered[name]]] : [],
    ),
  );

/** The hosts are those that Options suggests, and the price is that of the file, so both pages agree once it is created. */
const datacenterOf = (
  machines: readonly CandidateVm[],
  largest: HostChoice,
  realNames: boolean,
  figures: AssessmentQuestion['figures'],
): Pick<AssessmentFindings, 'datacenter'> & { scenario: Scenario | null } => {
  if (machines.length === 0) return refused('There are no candidates.');
  if (machines.length > LIMITS.vms)
    return refused(
      `A datacenter has at most ${formatCount(LIMITS.vms)} virtual machines, so no hosts are planned. Assess a part of the table.`,
    );
  const file = candidatesFileOf(machines, largest);
  const read = parseScenarioText(
    JSON.stringify({ ...file, money: { ...file.money, ...figuresFor(largest.os, figures) } }),
  );
  const design = read.ok ? cheapestClusterFor(read.scenario) : read.problems[0];
  if ('reason' in design)
    return refused(`No hosts can be planned. ${design.reason} Assess a part of the table.`);
  const name = `${formatQuantity(machines.length, 'converted server')} on ${formatCount(design.hosts.length)} hosts`;
  const scenario: Scenario = { ...design, name, baseline: true, realNames, namesInFiles: NO_NAMES };
  return { datacenter: new Blob([JSON.stringify(toFile(scenario))]), scenario };
};

const isSample = async (source: Blob): Promise<boolean> =>
  source.size === new Blob([SAMPLE_TABLE]).size &&
  (await source.text()) === (await new Blob([SAMPLE_TABLE]).text());

export const answer = async (question: AssessmentQuestion): Promise<AssessmentAnswer> => {
  const book = await readBook(question.source);
  if ('problem' in book) return book;
  const read = readRecords(book, SERVER_FIELDS, question.choices);
  const { servers, problems, empty } = serversIn(read);
  const findings = {
    isOwn: !(await isSample(question.source)),
    reading: read.reading,
    missing: read.missing,
    problems: truncated(problems),
    rows: { good: servers.length, bad: new Set(problems.map(({ row }) => row)).size },
    others: truncated(read.others),
    empty,
  };
  if (servers.length === 0 || (problems.length > 0 && !question.leaveOut))
    return { ...findings, assessment: null, datacenter: 'The table has not been assessed.', price: null };
  const largest = largestHostFor(servers, question.hosts);
  const { machines, ...assessed } = assess(servers, largest);
  const { datacenter, scenario } = datacenterOf(machines, largest, findings.isOwn, question.figures);
  const assessment = { ...assessed, plan: scenario && consolidationPlanOf(machines, scenario) };
  return { ...findings, assessment, datacenter, price: scenario && consolidationPriceOf(scenario) };
};

export const assessmentTasks = { answer };
