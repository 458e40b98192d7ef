/** Reads a table of physical servers and assesses them. */
import { consolidationPriceOf, hostsTotalOf } from './consolidation.ts';
import { assess } from '../model/assessment.ts';
import { NO_NAMES } from '../../../simulation/domain/import/names-in-files.ts';
import type { ProposedCluster, HostChoice } from '../model/clusters.ts';
import { datacenterFileOf } from '../model/datacenter-file.ts';
import { basisOf, figureNamesOf } from '../../../simulation/domain/business-figures/figures.ts';
import type { Figures } from '../../../simulation/domain/business-figures/money.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { formatCount, formatQuantity } from '../../../lib/format/format.ts';
import { LIMITS } from '../../../simulation/scenario/limits.ts';
import { parseScenarioText } from '../../../simulation/scenario/parse.ts';
import { readBook } from '../../../lib/tables/read-book.ts';
import { readRecords } from '../../../lib/tables/records.ts';
import { cheapestHosts } from './cheapest-hosts.ts';
import type { AssessmentAnswer, AssessmentFindings, AssessmentQuestion, TruncatedList } from './question.ts';
import { SAMPLE_TABLE } from './sample.ts';
import { SERVER_FIELDS } from './server-fields.ts';
import { serversIn } from './servers.ts';

const LISTED = 100;
const truncated = <T>(all: readonly T[]): TruncatedList<T> => ({
  first: all.slice(0, LISTED),
  count: all.length,
});

const refused = (reason: string) => ({ datacenter: reason, scenario: null });

/** Leaves out the figures of the other price list: one of 2008 would put a later datacenter on that list. */
const figuresFor = ({ os }: HostChoice, entered: Partial<Figures> = {}): Partial<Figures> =>
  Object.fromEntries(
    figureNamesOf(basisOf({}, os).priceYear).flatMap((name) =>
      name in entered ? [[name, entered[name]]] : [],
    ),
  );

/** The price is that of the file, so Cost shows the same once the datacenter is created. */
const datacenterOf = (
  clusters: readonly ProposedCluster[],
  choice: HostChoice,
  realNames: boolean,
  figures: AssessmentQuestion['figures'],
): Pick<AssessmentFindings, 'datacenter'> & { scenario: Scenario | null } => {
  const [hosts, vms] = [clusters.flat().length, clusters.flat(2).length];
  if (vms === 0) return refused('There are no candidates.');
  if (hosts > LIMITS.hosts || clusters.length > LIMITS.clusters || vms > LIMITS.vms)
    return refused(
      `A datacenter has at most ${formatCount(LIMITS.hosts)} hosts, ${LIMITS.clusters} clusters and ${formatCount(LIMITS.vms)} virtual machines, so this one is neither created nor priced. Choose larger hosts, or assess a part of the table.`,
    );
  const name = `${formatQuantity(vms, 'converted server')} on ${formatCount(hosts)} hosts`;
  const file = datacenterFileOf(clusters, choice, name);
  const money = { ...file.money, ...figuresFor(choice, figures) };
  const text = JSON.stringify({
    ...file,
    ...(Object.keys(money).length > 0 && { money }),
    realNames,
    namesInFiles: NO_NAMES,
  });
  const parsed = parseScenarioText(text);
  // Creating the datacenter reports the problems of its file.
  return { datacenter: new Blob([text]), scenario: parsed.ok ? parsed.scenario : null };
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
  const choice = cheapestHosts(servers, question.hosts, (...hosts) => {
    const { scenario } = datacenterOf(...hosts, false, question.figures);
    return scenario && hostsTotalOf(scenario);
  });
  const { clusters, ...assessment } = assess(servers, choice);
  const { datacenter, scenario } = datacenterOf(clusters, choice, findings.isOwn, question.figures);
  return { ...findings, assessment, datacenter, price: scenario && consolidationPriceOf(scenario) };
};

export const assessmentTasks = { answer };
