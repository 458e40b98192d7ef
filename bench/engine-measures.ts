/** Runs the tasks of `engine-tasks.ts` on a checkout, each in a new process. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import type { EngineTask } from './engine-tasks.ts';
import type { Row } from './row.ts';

const measure =
  (...tasks: EngineTask[]) =>
  (root = join(import.meta.dirname, '..')): Row[] =>
    tasks.flatMap((task) => {
      const args = ['--max-old-space-size=4096', join(import.meta.dirname, 'engine-tasks.ts'), task, root];
      return JSON.parse(execFileSync(process.execPath, args, { encoding: 'utf8' })) as Row[];
    });

export const ENGINE_MEASURES = {
  churn: measure('churn-1024', 'churn-8000', 'churn-25000'),
  years: measure('years-reference', 'years-twelve'),
  cost: measure('cost'),
  plan: measure('plan'),
  diagnose: measure('fire-150', 'fire-1500', 'ransomware-150', 'ransomware-1500'),
  table: measure('table-150', 'table-1500'),
  commands: measure('continuity-15', 'continuity-150', 'recommend-15', 'recommend-150'),
};
