/** The command `years`: availability and cost per service over many years of ordinary failures. */
import { availableParallelism } from 'node:os';
import { counted } from '../simulation/domain/text/listed.ts';
import { DEFAULT_YEARS, type YearsForecast, type YearsJob } from '../plan/years/model/forecast.ts';
import {
  failuresText,
  largestCauses,
  yearsNotesOf,
  SERVICE_COLUMNS,
} from '../plan/years/model/forecast-text.ts';
import { serviceCells, yearsSummaryText } from '../plan/years/model/forecast-text.ts';
import { createEngine } from '../simulation/engine/engine.ts';
import { importedCostsText } from '../simulation/domain/import/imported-costs.ts';
import { storedForm } from '../simulation/engine/stored/form.ts';
import { playYears } from '../plan/years/worker/client.ts';
import type { RunArguments } from './arguments.ts';
import { BadInput, type CliEnvironment } from './input.ts';
import { readRunInput } from './lab.ts';
import { caseStartOf } from './resume.ts';
import { withThreads } from './threads.ts';

const LIMITS = { years: 1_000_000, workers: 256 };

const countOf = (option: keyof typeof LIMITS, typed: string | null, defaultValue: number): number => {
  const count = typed === null ? defaultValue : /^\d+$/.test(typed) ? Number(typed) : 0;
  if (count >= 1 && count <= LIMITS[option]) return count;
  throw new BadInput(`--${option} is ${typed}. Enter a whole number from 1 to ${LIMITS[option]}.`);
};

export const workersOf = ({ workers }: RunArguments): number =>
  countOf('workers', workers, Math.min(LIMITS.workers, availableParallelism()));

const jobOf = (args: RunArguments, environment: CliEnvironment): YearsJob => {
  const years = countOf('years', args.years, DEFAULT_YEARS);
  const { scenario, past } = readRunInput({ ...args, seed: null }, environment);
  const start = past === null ? null : caseStartOf(scenario, past);
  if (start?.notice) environment.err(start.notice);
  const { world } = start?.engine ?? createEngine(scenario);
  if (Object.keys(world.vms).length === 0) throw new BadInput(`${args.file} has no virtual machines.`);
  const imported = importedCostsText(scenario);
  if (imported) environment[args.format === 'text' ? 'out' : 'err'](imported);
  return { state: storedForm(world), years, seed: args.seed ?? undefined };
};

export const tableLines = (rows: readonly string[][]): string[] => {
  const widths = rows[0].map((_, column) => Math.max(...rows.map((row) => row[column].length)));
  return rows.map((row) =>
    row
      .map((cell, column) => cell.padEnd(widths[column]))
      .join('  ')
      .trimEnd(),
  );
};

export const forecastLines = (forecast: YearsForecast): string[] => [
  yearsSummaryText(forecast),
  '',
  ...tableLines([SERVICE_COLUMNS, ...serviceCells(forecast)]),
  '',
  'Largest causes:',
  ...largestCauses(forecast).map((cause, i) => `${i + 1}. ${cause}`),
  '',
  failuresText(forecast),
  ...yearsNotesOf(forecast),
];

const jsonLines = ({ services, causes, ...total }: YearsForecast): string[] =>
  [
    ...services.map((service) => ({ kind: 'service', ...service })),
    ...causes.map((cause) => ({ kind: 'cause', ...cause })),
    { kind: 'total', ...total },
  ].map((line) => JSON.stringify(line));

const play = async (
  args: RunArguments,
  environment: CliEnvironment,
  signal: AbortSignal,
): Promise<number> => {
  const workers = workersOf(args);
  const job = jobOf(args, environment);
  let tenths = 0;
  const onProgress = ({ years }: YearsForecast) => {
    const reached = Math.floor((10 * years) / job.years);
    if (reached > tenths) environment.err(`${years} of ${counted(job.years, 'year')}`);
    tenths = reached;
  };
  const forecast = await withThreads(workers, (pool) => playYears(job, { onProgress, signal }, pool));
  if (forecast)
    for (const line of (args.format === 'text' ? forecastLines : jsonLines)(forecast)) environment.out(line);
  if (signal.aborted) environment.err(`Canceled after ${counted(forecast?.years ?? 0, 'year')}.`);
  return signal.aborted ? 130 : 0;
};

/** Returns the exit code. `signal` cancels the run, which then prints the years that it has played. */
export const runYears = (
  args: RunArguments,
  environment: CliEnvironment,
  signal: AbortSignal,
): Promise<number> =>
  play(args, environment, signal).catch((error: Error) => {
    environment.err(error.message);
    return error instanceof BadInput ? 2 : 1;
  });
