/** Small exports whose columns a test can change, and the proposal that follows from them. */
import { orderSteps } from '../../model/order.ts';
import type { Recommendation, Requirements } from '../../model/recommend.ts';
import { PRESETS } from '../../../../simulation/domain/targets/targets.ts';
import type { Scenario } from '../../../../simulation/domain/scenario.ts';
import { savedAtStart } from '../../../risks/worker/job.ts';
import { csv, designOf } from '../../../risks/worker/testing/inventories.ts';
import { type ImportOrigin } from '../questions/answered.ts';
import { inquire } from '../questions/inquire.ts';
import { decide } from '../search.ts';
import { DesignComparison } from '../table.ts';

export type Row = Record<string, number | string>;

export const sheetOf = (rows: readonly Row[]): string =>
  csv(Object.keys(rows[0]), ...rows.map((row) => Object.values(row)));

/** Rows of vHost: hosts `h0`, `h1`, … with 24 cores and 256 GB. */
export const hostRows = (length: number, own: Row = {}): Row[] =>
  Array.from({ length }, (_, i) => ({
    Host: `h${i}`,
    Cluster: 'Main',
    '# CPU': 1,
    '# Cores': 24,
    'HT Active': 'True',
    '# Memory': 262_144,
    'CPU usage %': 20,
    ...own,
  }));

/** Rows of vInfo: running Windows servers with 2 processors and 12 GB, dealt out to the hosts. */
export const machineRows = (length: number, hosts: number, own: Row = {}): Row[] =>
  Array.from({ length }, (_, i) => ({
    VM: `srv${i}`,
    Powerstate: 'poweredOn',
    CPUs: 2,
    Memory: 12_288,
    'Provisioned MiB': 81_920,
    'OS according to the configuration file': 'Microsoft Windows Server 2022 (64-bit)',
    Cluster: 'Main',
    Host: `h${i % hosts}`,
    ...own,
  }));

/** The answers to what no export shows. */
export const WIRING = { volumes: 1, switches: 'two', paths: 'two', 'one-site': 'yes', 'one-array': 'yes' };

const STANDARD = { targets: PRESETS.standard.targets, alreadyOwned: true };

export const proposalFor = (
  scenario: Scenario,
  wishes: Partial<Requirements> = {},
): Promise<Recommendation> =>
  decide(DesignComparison.of({ saved: savedAtStart(scenario) })!, { ...STANDARD, ...wishes });

/** The proposal with its questions. Without `origin`, the files are gone. */
export const withQuestions = async (
  scenario: Scenario,
  wishes: Partial<Requirements> = {},
  origin?: ImportOrigin,
): Promise<Recommendation> => {
  const [now, job] = [await proposalFor(scenario, wishes), { saved: savedAtStart(scenario) }];
  return {
    ...now,
    inquiry: (await inquire({ job, requirements: { ...STANDARD, ...wishes }, origin, now }))!,
  };
};

export const askedAbout = async (
  files: readonly string[],
  answers: Row = {},
  wishes: Partial<Requirements> = {},
) => {
  const { inventory, scenario } = await designOf(files, answers);
  return withQuestions(scenario, wishes, { inventory, choices: { answers, leftOut: [] } });
};

export const askedKeys = ({ inquiry }: Recommendation): string[] =>
  inquiry!.questions.map(({ fact }) => fact.key);

/** The steps of the recommended order, such as "Keep: our 2 hosts", with plain spaces. */
export const orderIn = (result: Recommendation): string[] =>
  orderSteps(result.recommended!, result).flatMap(({ verb, items }) =>
    items.map((item) => `${verb}: ${item}`.replaceAll(/\s/g, ' ')),
  );
