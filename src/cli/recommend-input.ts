/** The datacenter of the command `recommend`: from a datacenter file or from inventory files, with the answers. */
import { AnsweredImport, type ImportOrigin } from '../plan/options/worker/questions/answered.ts';
import { savedAtStart, savedOf } from '../plan/risks/worker/job.ts';
import { openForAnalysis } from '../plan/risks/worker/open.ts';
import { type Answers, renewalFact } from '../plan/inventory-facts/model/fact.ts';
import type { RisksJob } from '../plan/risks/model/analysis.ts';
import { convert } from '../plan/import/inventory/convert/convert.ts';
import { NOTHING_TO_IMPORT } from '../plan/import/inventory/review-text.ts';
import { SUGGESTED } from '../plan/import/inventory/review.ts';
import { parseNewScenario } from '../simulation/scenario/parse.ts';
import { typedAnswersIn } from './answers.ts';
import type { RunArguments } from './arguments.ts';
import { BadInput, type CliEnvironment, refusedFile } from './input.ts';
import { savedIn } from './lab.ts';
import { readInventoryOf, isInventoryFile } from './run-import.ts';
import { tableOptionIn } from './table-options.ts';

type Input = { saved: RisksJob['saved']; origin?: ImportOrigin | undefined };

const importedIn = async (args: RunArguments, environment: CliEnvironment): Promise<Input> => {
  if (args.set.length > 0 || args.seed !== null)
    throw new BadInput('--set and --seed need a datacenter file. Write one with import --out FILE.');
  const files = [args.file, ...args.moreFiles];
  const inventory = await readInventoryOf(files, environment, args.table.map(tableOptionIn));
  const { file } = convert(inventory, SUGGESTED);
  if (file === null) throw new BadInput(NOTHING_TO_IMPORT);
  const read = parseNewScenario(JSON.parse(JSON.stringify(file)));
  if (!read.ok) throw refusedFile(args.file, read.problems);
  return { saved: savedAtStart(read.scenario), origin: { inventory, choices: SUGGESTED } };
};

const inputIn = async (args: RunArguments, environment: CliEnvironment): Promise<Input> => {
  if (args.moreFiles.length + args.table.length > 0) return importedIn(args, environment);
  try {
    return { saved: savedIn(args, environment) };
  } catch (error) {
    if (error instanceof BadInput && (await isInventoryFile(args.file, environment)))
      return importedIn(args, environment);
    throw error;
  }
};

export const answeredIn = async (args: RunArguments, environment: CliEnvironment): Promise<Input> => {
  const { saved, origin } = await inputIn(args, environment);
  if (args.answer.length === 0) return { saved, origin };
  const { history } = openForAnalysis(saved);
  if (!history.scenario.assumptions) throw new BadInput(`${args.file} is no import. Remove --answer.`);
  const imported = new AnsweredImport(history, origin);
  const openWith = (given: Answers) => [
    ...imported.factsWith(given).filter((it) => it.origin !== 'read'),
    renewalFact(1, ''),
  ];
  const answers = typedAnswersIn(args.answer, openWith);
  const next = imported.with(answers);
  if ('reason' in next) throw new BadInput(next.reason);
  return {
    saved: savedOf(next.made.scenario, next.world, next.made.actions),
    origin: origin && { ...origin, choices: { ...origin.choices, answers } },
  };
};
