/** What is shown in place of the whole window: when the console broke, and when the simulation stopped. */
import { useEffect, useState } from 'react';
import { hasRealNames } from '../domain/real-names.ts';
import type { SimMs } from '../domain/units.ts';
import type { LinkStatus, Reproduction } from '../protocol/messages.ts';
import { useClockText } from '../store/clock.ts';
import { Button } from '../ui/button.tsx';
import { CopyReport } from '../ui/copy-report.tsx';
import { ReloadButton } from '../ui/reload-button.tsx';
import { errorText } from '../ui/report.ts';
import { CopySteps } from './copy-steps.tsx';
import { StartAgainDialog } from './start-again-dialog.tsx';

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

export function Crashed({ status }: { status: Extract<LinkStatus, { kind: 'crashed' }> }) {
  const [isAsking, setAsking] = useState(false);
  const clock = useClockText();
  const { message, at, reproduction } = status;
  return (
    <main className="app-broken">
      <div role="alert">
        <h1>The simulation stopped{at === null ? '' : ` at ${clock(at)}`} because of an internal error</h1>
        <p>It was not caused by anything you did.</p>
        <pre>{message}</pre>
        <div className="app-broken-buttons">
          <ReloadButton look="primary" />
          <Button onClick={() => setAsking(true)}>Start over…</Button>
          {reproduction && <CopyReproduction reproduction={reproduction} at={at ?? 0} />}
        </div>
      </div>
      {isAsking && <StartAgainDialog onClose={() => setAsking(false)} />}
    </main>
  );
}

type CopyReproductionProps = { reproduction: Reproduction; at: SimMs };

/** What leads to the error, in the form of a saved datacenter: it opens anywhere, also without a browser. */
function CopyReproduction({ reproduction: { scenario, commands }, at }: CopyReproductionProps) {
  const [text, setText] = useState<string | null>(null);
  useEffect(() => {
    const past = { version: 0, build: '', exact: true, at, actions: commands, shown: '', state: null };
    void import('../runs/files/saved-file.ts').then(
      ({ savedFile }) => setText(JSON.stringify(savedFile(scenario, past))),
      // What writes files is missing, too: the parts of it are better than nothing.
      () => setText(JSON.stringify({ scenario, commands })),
    );
  }, [scenario, commands, at]);
  return <CopySteps text={text} isReal={hasRealNames(scenario)} />;
}
