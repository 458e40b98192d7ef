/**
 * The outermost error boundary. An error outside every `Part` takes down the window, but the datacenter keeps running
 * in its worker.
 */
import type { ReactNode } from 'react';
import type { DatacenterStore } from '../../console/store/datacenter-store.ts';
import { Boundary } from '../../console/ui/loading/boundary.tsx';
import { lazyComponent } from '../../console/ui/loading/lazy.tsx';
import { WithPlain } from '../../console/ui/loading/part.tsx';
import { CircumstancesProvider } from '../../console/ui/loading/report.ts';
import './broken.css';

const BrokenConsole = lazyComponent(async () => (await import('./broken-pages.tsx')).BrokenConsole);

const PLAIN = (
  <main className="app-broken" role="alert">
    <h1>The console stopped working</h1>
    <p>The datacenter is still running and nothing was lost. Reload the page to get the console back.</p>
  </main>
);

export function ErrorBoundary({ store, children }: { store: DatacenterStore; children: ReactNode }) {
  const circumstances = () => {
    const { datacenter, at } = store.getState();
    return { datacenter, at };
  };
  return (
    <CircumstancesProvider value={circumstances}>
      <Boundary
        about=""
        instead={({ error }) => (
          <WithPlain plain={PLAIN}>
            <BrokenConsole error={error} />
          </WithPlain>
        )}
      >
        {children}
      </Boundary>
    </CircumstancesProvider>
  );
}
