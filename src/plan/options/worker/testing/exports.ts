/** Small exports whose columns a test can change, and the proposal that follows from them. */
import { PRESETS, type PresetName } from '../../../../simulation/domain/targets/targets.ts';
import type { Scenario } from '../../../../simulation/domain/scenario.ts';
import { savedAtStart } from '../../../risks/worker/job.ts';
import { csv, designOf } from '../../../risks/worker/testing/inventories.ts';
import { type ImportOrigin } from '../questions/answered.ts';
import { inquire } from '../questions/inquire.ts';
import { PlayCache } from '../play-cache.ts';
import { BuildCache } from '../new-designs.ts';
import type { StoredTargets } from '../../../../simulation/domain/targets/stored-targets.ts';
import type { OptionComparison } from '../../model/comparison.ts';
import { comparisonFor } from '../suggestions.ts';
import type { PlanOption } from '../../model/option.ts';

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

const CACHES = { cache: new PlayCache(), builds: new BuildCache() };

export const withPreset = (setup: Scenario, preset: PresetName = 'standard'): Scenario => ({
  ...setup,
  targets: PRESETS[preset].targets,
});

/** The options of a setup with the Standard targets, unless it has its own. */
export const optionsOf = (
  setup: Scenario,
  stored: StoredTargets = {},
  onlyDeciding = false,
): OptionComparison =>
  comparisonFor(
    { setup: { ...(setup.targets ? setup : withPreset(setup)), ...stored }, onlyDeciding },
    CACHES,
  );

/** The options of an import with their questions. Without `origin`, the files are gone. */
export const withQuestions = async (
  scenario: Scenario,
  stored: StoredTargets = {},
  origin?: ImportOrigin,
): Promise<OptionComparison> => {
  const setup = { ...withPreset(scenario), ...stored };
  const now = optionsOf(setup);
  return {
    ...now,
    inquiry: (await inquire({
      job: { saved: savedAtStart(setup) },
      overrides: { ...stored, targets: setup.targets },
      origin,
      now,
    }))!,
  };
};

export const askedAbout = async (files: readonly string[], answers: Row = {}, stored: StoredTargets = {}) => {
  const { inventory, scenario } = await designOf(files, answers);
  return withQuestions(scenario, stored, { inventory, choices: { answers, leftOut: [] } });
};

export const askedKeys = ({ inquiry }: OptionComparison): string[] =>
  inquiry!.questions.map(({ fact }) => fact.key);

/** The changes of an option, with plain spaces. */
export const changesIn = ({ changes }: PlanOption): string[] =>
  changes.map(({ title }) => title.replaceAll(/\s/g, ' '));

export const optionAt = ({ options }: OptionComparison, key: string): PlanOption =>
  options.find((it) => it.key === key)!;
