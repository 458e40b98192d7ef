/** The command `drill`: plays what must pass and what must fail in a drill, and prints the scores. */
import type { DrillVerdict } from '../simulation/domain/exercise/attempt.ts';
import type { Drill } from '../simulation/domain/exercise/drill.ts';
import { counted } from '../simulation/domain/text/listed.ts';
import { formatDuration } from '../lib/format/format.ts';
import { explainedVerdict } from '../learn/drill/costliest.ts';
import { proveDrill, type Proof } from '../learn/drill/prove.ts';
import { readDrill } from '../learn/drill/read.ts';
import type { RunArguments } from './arguments.ts';
import { contentOf, refusedFile, type CliEnvironment } from './input.ts';

const downtimeText = ({ downtimeMs, stillDown }: DrillVerdict): string =>
  stillDown
    ? `${counted(stillDown, 'virtual machine')} still down`
    : `downtime ${formatDuration(downtimeMs)}`;

const scoreLine = (label: string, verdict: DrillVerdict): string =>
  `  ${label}: ${counted(verdict.score, 'point')}, ${verdict.passed ? 'passed' : 'failed'}, ${downtimeText(verdict)}`;

const textLines = ({ title, variants }: Drill, { trials, examples }: Proof): string[] => [
  title,
  ...trials.flatMap(({ variant, solution, idle, alternatives, careless }) => [
    ...(variants.length > 1 ? [`Variant ${variant + 1}: ${solution.cause}`] : []),
    scoreLine('Solution', solution),
    ...alternatives.map((verdict, index) => scoreLine(`Alternative ${index + 1}`, verdict)),
    scoreLine('Doing nothing', idle),
    ...careless.map(({ way, verdict }) => scoreLine(way, verdict)),
  ]),
  ...(examples.length > 0 ? ['Mistakes'] : []),
  ...examples.map((example) => scoreLine(example.title, example.verdict)),
];

const jsonLines = ({ trials, examples }: Proof): string[] =>
  [
    ...trials.flatMap(({ variant, solution, idle, alternatives, careless }) => [
      { played: 'solution', variant, ...solution },
      { played: 'nothing', variant, ...idle },
      ...alternatives.map((verdict) => ({ played: 'alternative', variant, ...verdict })),
      ...careless.map(({ way, verdict }) => ({ played: 'careless', variant, way, ...verdict })),
    ]),
    ...examples.map(({ title, verdict }) => ({ played: 'mistake', title, ...verdict })),
  ].map((line) => JSON.stringify(line));

export const runDrill = (args: RunArguments, environment: CliEnvironment): number => {
  const seed = args.seed === null ? [] : [`datacenter.seed=${JSON.stringify(args.seed)}`];
  const read = readDrill(contentOf({ ...args, seed: null, set: [...args.set, ...seed] }, environment));
  if (!read.ok) throw refusedFile(args.file, read.problems);
  const proof = proveDrill(read.drill, args.format === 'text' ? undefined : explainedVerdict);
  for (const line of args.format === 'text' ? textLines(read.drill, proof) : jsonLines(proof))
    environment.out(line);
  const wrong = refusedFile(args.file, proof.untrue).lines;
  for (const line of wrong) environment.err(line);
  environment.err(`${counted(proof.trials.length, 'variant')}, ${wrong.length} not as expected`);
  return wrong.length === 0 ? 0 : 1;
};
