/** Takes the steps of a test run, and prints a line for each, the output of those that fail, and the totals. */
import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { root, run } from '../toolchain.mjs';

export type Count = { passed: number; failed: number; skipped: number };

export type Step = {
  name: string;
  /** Seconds, for two cores that have nothing else to do. Exceeding them is shown, and is no failure. */
  budget: number;
  /** The arguments of Node. */
  args: string[];
  /** Reads the report of a suite. A step without one counts as one test. */
  count?: () => Count;
  /** After this time, the step is stopped. */
  minutes?: number;
};

type Taken = Count & Pick<Step, 'name' | 'budget'> & { seconds: number };

/** Also has the output of each step. */
const REPORTS = join(root, 'test-results');

const readReport = (name: string, count: () => Count): Count => {
  try {
    const result = count();
    if (result.passed + result.failed > 0) return result;
    console.error(`No tests ran in ${name}.`);
    return { ...result, failed: 1 };
  } catch (error) {
    console.error(`No report from ${name} (${String(error)}).`);
    return { passed: 0, failed: 1, skipped: 0 };
  }
};

const take = async ({ name, budget, args, count, minutes }: Step): Promise<Taken> => {
  console.log(`${name} ...`);
  const log = join(REPORTS, `${name.replaceAll(' ', '-')}.log`);
  const started = Date.now();
  const code: unknown = await run(process.execPath, args, { minutes, log });
  const result = count ? readReport(name, count) : { passed: code === 0 ? 1 : 0, failed: 0, skipped: 0 };
  // A suite can fail without a failed test: a file that does not load, a server that does not start.
  if (code !== 0 && result.failed === 0) result.failed = 1;
  const seconds = (Date.now() - started) / 1000;
  if (result.failed > 0) console.log(`\n--- ${name}: FAILED\n${readFileSync(log, 'utf8')}`);
  return { ...result, name, budget, seconds };
};

const takeInTurn = async (steps: readonly Step[]): Promise<Taken[]> => {
  const results = [];
  for (const step of steps) results.push(await take(step));
  return results;
};

const printSummary = (results: readonly Taken[]): void => {
  console.log(`\n${'step'.padEnd(28)}   time   budget`);
  for (const { name, seconds, budget } of results) {
    const columns = [Math.round(seconds), budget].map((figure) => `${String(figure).padStart(5)} s`);
    console.log(`${name.padEnd(28)}${columns.join('  ')}${seconds > budget ? '  over budget' : ''}`);
  }
  // A log is often read from its end only.
  const failed = results.filter((result) => result.failed > 0).map(({ name }) => name);
  if (failed.length > 0) console.log(`\nFailed: ${failed.join(', ')}`);
  const total = (key: keyof Count) => results.reduce((sum, result) => sum + result[key], 0);
  console.log(`\n${total('passed')} passed, ${total('failed')} failed, ${total('skipped')} skipped`);
};

type Plan = {
  /** Rows of steps that run beside each other, because each would leave a core idle. */
  together: readonly (readonly Step[])[];
  /** Steps that use all cores. */
  afterward: readonly Step[];
};

/** Takes every step, also after one has failed, and sets the exit code. */
export const takeSteps = async ({ together, afterward }: Plan): Promise<void> => {
  rmSync(REPORTS, { recursive: true, force: true });
  mkdirSync(REPORTS, { recursive: true });
  const first = await Promise.all(together.map(takeInTurn));
  const results = [...first.flat(), ...(await takeInTurn(afterward))];
  printSummary(results);
  process.exitCode = results.some(({ failed }) => failed > 0) ? 1 : 0;
};
