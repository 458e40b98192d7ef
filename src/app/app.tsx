/**
 * The root component. It wraps the window in the error boundary and in the providers of the stores, the API client and
 * notices.
 */
import { QueryClientProvider } from '@tanstack/react-query';
import { VersionsContext } from '../console/api-hooks/versions-context.ts';
import { ScriptProvider, type ScriptProps } from '../console/api-hooks/view-script.tsx';
import { DatacenterProvider } from '../console/store/hooks.tsx';
import { NoticesProvider } from '../console/ui/layout/notices.tsx';
import type { Lab } from './startup/boot.ts';
import { Part } from '../console/ui/loading/part.tsx';
import { Connected } from './connected.tsx';
import { ErrorBoundary } from './errors/error-boundary.tsx';
import { Gate } from './startup/gate.tsx';
import { Window } from './window/window.tsx';
import { SLOTS } from './parts.tsx';

const { Script } = SLOTS;
const renderLazyScript = (props: ScriptProps) =>
  Script && (
    <Part name="View Script" look="line" loading={null}>
      <Script {...props} />
    </Part>
  );

export function App({ lab }: { lab: Lab }) {
  'use no memo'; // Skips the React Compiler: this component renders once, and startup waits for its code.
  return (
    <ErrorBoundary store={lab.store}>
      <DatacenterProvider store={lab.store}>
        <QueryClientProvider client={lab.queries}>
          <NoticesProvider>
            <Connected api={lab.api}>
              <ScriptProvider value={renderLazyScript}>
                <Gate files={lab.files}>
                  <VersionsContext value={lab.files}>
                    <Window apiMode={lab.api.mode} files={lab.files} />
                  </VersionsContext>
                </Gate>
              </ScriptProvider>
            </Connected>
          </NoticesProvider>
        </QueryClientProvider>
      </DatacenterProvider>
    </ErrorBoundary>
  );
}
