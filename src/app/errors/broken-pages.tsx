/** Error pages that replace the whole window when the console has crashed, or when there is no datacenter to show. */
import { useState } from 'react';
import type { Crash } from '../../simulation/protocol/messages.ts';
import { Button } from '../../console/ui/controls/button.tsx';
import { CopyReport } from '../../console/ui/loading/copy-report.tsx';
import { ReloadButton } from '../../console/ui/loading/reload-button.tsx';
import { errorText } from '../../console/ui/loading/report.ts';
import type { LazyFiles } from '../../console/datacenters/lazy-files.ts';
import { StepsToReproduce } from './steps-to-reproduce.tsx';

export function BrokenConsole({ error }: { error: unknown }) {
  return (
    <main className="app-broken">
      <div role="alert">
        <h1>The console stopped working</h1>
        <p>The datacenter is still running and nothing was lost. Reload the page to get the console back.</p>
        <pre>{errorText(error).message}</pre>
        <div className="app-broken-buttons">
          <ReloadButton look="primary" />
          <CopyReport error={error} />
        </div>
      </div>
    </main>
  );
}

/**
 * Shown when the worker has died or cannot build the datacenter. For an error in a running datacenter, see
 * `stopped.tsx`.
 */
export function Crashed({ crash, files }: { crash: Crash; files: LazyFiles }) {
  const [problem, setProblem] = useState<string | null>(null);
  const leave = async () => {
    const [{ mine, exercises }, first] = await Promise.all([files(), import('virtual:first-datacenter')]);
    const opened = await (crash.isExercise
      ? exercises.leave()
      : mine.open({ scenario: first.default, past: null }, true));
    if (!opened.ok) throw new Error(opened.message);
  };
  return (
    <main className="app-broken">
      <div role="alert">
        <h1>The simulation stopped because of an internal error</h1>
        <p>It was not caused by anything you did.</p>
        <pre>{problem ?? crash.message}</pre>
        <div className="app-broken-buttons">
          <ReloadButton look="primary" />
          {(crash.isExercise ?? crash.reproduction) && (
            <Button onClick={() => void leave().catch(({ message }: Error) => setProblem(message))}>
              {crash.isExercise ? 'Leave the lesson or drill' : 'Keep in My datacenters and open a sample'}
            </Button>
          )}
        </div>
        <StepsToReproduce crash={crash} />
      </div>
    </main>
  );
}
