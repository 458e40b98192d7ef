/** The command `import`: turns inventory files into a datacenter file. Unanswered questions get their suggested answer. */
import { statSync } from 'node:fs';
import { parseArgs } from 'node:util';
import type { Answers } from '../plan/inventory-facts/model/fact.ts';
import { jsonText } from '../simulation/domain/new-datacenter/json-text.ts';
import { convert } from '../plan/import/inventory/convert/convert.ts';
import { readInventory } from '../plan/import/inventory/forms/read-inventory.ts';
import type { Inventory, InventorySource } from '../plan/import/inventory/inventory.ts';
import { fileProblems, NOTHING_TO_IMPORT } from '../plan/import/inventory/review-text.ts';
import { SUGGESTED } from '../plan/import/inventory/review.ts';
import { parseNewScenario } from '../simulation/scenario/parse.ts';
import { typedAnswersIn } from './answers.ts';
import { findingSections, jsonLines, inventoryTableLines, importLines } from './import-lines.ts';
import { BadInput, readInputBytes, refusedFile, type CliEnvironment } from './input.ts';
import { changesLayout, tableOptionIn, withTableOption, type TableOption } from './table-options.ts';

export const USAGE =
  'usage: npm run lab -- import FILE… [--out FILE] [--table N.KEY=VALUE]… [--answer KEY=VALUE]… [--format text|ndjson]';

const options = {
  answer: { type: 'string', multiple: true },
  table: { type: 'string', multiple: true },
  out: { type: 'string' },
  format: { type: 'string', default: 'text' },
} as const;

/** Returns the files of a command line whose command is `import`, and null for any other command. */
export const importedFiles = (args: readonly string[]): string[] | null => {
  const [command, ...files] = parseArgs({ args: [...args], options, strict: false }).positionals;
  return command === 'import' ? files : null;
};

const optionsIn = (args: readonly string[]) => {
  try {
    return parseArgs({ args: [...args], options, allowPositionals: true }).values;
  } catch (error) {
    throw new BadInput((error as Error).message, USAGE);
  }
};

/** Compares inodes, so that it also detects links and other spellings of the same path. */
const isSameFile = (a: string, b: string): boolean => {
  try {
    const [one, other] = [a, b].map((path) => statSync(path, { bigint: true }));
    return one.dev === other.dev && one.ino === other.ino;
  } catch {
    return a === b;
  }
};

const readArguments = (args: readonly string[]) => {
  const [files, { out, format, answer: answers = [], table = [] }] = [
    importedFiles(args) ?? [],
    optionsIn(args),
  ];
  if (files.length === 0) throw new BadInput('At least one inventory file is required.', USAGE);
  if (format !== 'text' && format !== 'ndjson')
    throw new BadInput(`--format is ${format}. Choose text or ndjson.`);
  if (out !== undefined && files.some((file) => isSameFile(file, out)))
    throw new BadInput(`--out ${out} is one of the inventory files. Choose another name.`);
  return { files, out, format, answers, corrections: table.map(tableOptionIn) };
};

const converted = (inventory: Inventory, answerTexts: readonly string[], warn: (line: string) => void) => {
  const suggested = convert(inventory, SUGGESTED);
  if (answerTexts.length === 0 || suggested.file === null) return suggested;
  const withAnswers = (answers: Answers) => convert(inventory, { ...SUGGESTED, answers });
  return withAnswers(typedAnswersIn(answerTexts, (answers) => withAnswers(answers).review.questions, warn));
};

/** Adds a correction to the choices of its source. */
const correct = (sources: InventorySource[], { files }: Inventory, option: TableOption): void => {
  const all = files.flatMap(({ tables }, file) =>
    tables.map((table, i) => ({ table, i, source: sources[file] })),
  );
  if (!(option.table - 1 in all))
    throw new BadInput(`--table ${option.text} names no table. Choose a number from 1 to ${all.length}.`);
  const { table, i, source } = all[option.table - 1];
  source.choices = { ...source.choices, [i]: withTableOption(option, table, source.choices?.[i]) };
};

/** Reads the inventory, and throws if any file is unreadable, because the datacenter would look complete without it. */
export const readInventoryOf = async (
  files: readonly string[],
  environment: CliEnvironment,
  corrections: readonly TableOption[] = [],
): Promise<Inventory> => {
  const sources = files.map((name) => ({
    name,
    content: new Blob([Uint8Array.from(readInputBytes(name, environment))]),
  }));
  let inventory = await readInventory(sources);
  for (const isFirst of [true, false]) {
    const own = corrections.filter((it) => changesLayout(it) === isFirst);
    for (const option of own) correct(sources, inventory, option);
    if (own.length > 0) inventory = await readInventory(sources);
  }
  const tables = inventory.files.flatMap((file) => file.tables);
  for (const { text, table, key } of corrections) {
    const refusal = tables[table - 1].fields[key]?.refusal;
    if (refusal) throw new BadInput(`--table ${text} is not possible. ${refusal}`);
  }
  const problems = fileProblems(inventory.files);
  if (problems.length === 0) return inventory;
  const canBeCorrected = inventory.files.some((it) => it.problem && it.tables.length > 0);
  throw new BadInput(...problems, ...(canBeCorrected ? inventoryTableLines(inventory) : []));
};

/** Detects that a command was given an inventory instead of a datacenter. */
export const isInventoryFile = (file: string, environment: CliEnvironment): Promise<boolean> =>
  readInventoryOf([file], environment).then(
    ({ hosts, machines }) => hosts.length + machines.length > 0,
    () => false,
  );

const write = (out: string, file: object, environment: CliEnvironment): void => {
  const checked = parseNewScenario(file);
  if (!checked.ok) throw refusedFile(out, checked.problems);
  try {
    environment.write(out, `${jsonText(file)}\n`);
  } catch (error) {
    throw new BadInput(`--out ${out} cannot be written: ${(error as Error).message}`);
  }
};

/** Replaces control characters: names come from other people's files, and must not send commands to the terminal. */
export const printable = (line: string): string => line.replaceAll(/\p{Cc}/gu, ' ');

const importFiles = async (args: readonly string[], environment: CliEnvironment): Promise<void> => {
  const { files, out, format, answers, corrections } = readArguments(args);
  const inventory = await readInventoryOf(files, environment, corrections);
  const { review, file } = converted(inventory, answers, (line) => environment.err(printable(line)));
  if (file === null) throw new BadInput(NOTHING_TO_IMPORT, ...findingSections(review.findings));
  if (out !== undefined) write(out, file, environment);
  for (const line of (format === 'text' ? importLines : jsonLines)(inventory, review))
    environment.out(printable(line));
  environment.err(
    out === undefined ? 'No file was written. To write the datacenter, add --out FILE.' : `Wrote ${out}.`,
  );
};

/** Returns the exit code: 0 whatever is found, 2 if a file or an option cannot be used. */
export const runImport = async (args: readonly string[], environment: CliEnvironment): Promise<number> => {
  try {
    await importFiles(args, environment);
    return 0;
  } catch (error) {
    if (!(error instanceof BadInput)) throw error;
    for (const line of error.lines) environment.err(printable(line));
    return 2;
  }
};
