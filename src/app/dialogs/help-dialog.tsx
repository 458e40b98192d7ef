import { useReproduction, useSavedActions } from '../../console/api-hooks/one-time-answers.ts';
import { HIDDEN } from '../../simulation/domain/terms/hidden.ts';
import { Button } from '../../console/ui/controls/button.tsx';
import { Dialog } from '../../console/ui/layout/dialog.tsx';
import { PropertyList } from '../../console/ui/controls/property-list.tsx';
import { CopySteps } from '../errors/copy-steps.tsx';
import { SHORTCUTS } from '../window/shortcut-list.ts';
import { OneFileDialog } from './one-file-dialog.tsx';
import './help-dialog.css';

type HelpDialogProps = { open: 'keys' | 'about' | 'file' | null; apiMode: () => string; onClose: () => void };

export function HelpDialog({ open, apiMode, onClose }: HelpDialogProps) {
  if (open === 'file') return <OneFileDialog onClose={onClose} />;
  if (open === 'about') return <AboutDialog apiMode={apiMode} onClose={onClose} />;
  return (
    <Dialog
      title="Keyboard"
      wide
      open={open === 'keys'}
      onClose={onClose}
      buttons={<Button onClick={onClose}>Close</Button>}
    >
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- It scrolls, so the keyboard must reach it. */}
      <dl className="app-keys" tabIndex={0}>
        {SHORTCUTS.map(({ keys, does }) => (
          <div key={keys}>
            <dt>
              <Keys text={keys} />
            </dt>
            <dd>{does}</dd>
          </div>
        ))}
      </dl>
    </Dialog>
  );
}

/** Draws each key of "F6, Shift+F6" as a key, and leaves the words between them as text. */
function Keys({ text }: { text: string }) {
  return text
    .split(/(, | … | or the | or )/)
    .map((part, at) => (at % 2 === 0 ? <kbd key={part}>{part}</kbd> : part));
}

function AboutDialog({ apiMode, onClose }: Omit<HelpDialogProps, 'open'>) {
  const reproduction = useReproduction();
  const { data } = reproduction;
  const missing = reproduction.error?.status === 403 ? HIDDEN.short : '…';
  const saved = useSavedActions().data;
  return (
    <Dialog
      title="About Failover Lab"
      open
      onClose={onClose}
      description="A simulation of Hyper-V failover clusters with a console in the style of SCVMM. It is not a Microsoft or Dell product, and no data leaves this browser."
      buttons={
        <>
          <Button onClick={onClose}>Close</Button>
          <span className="ui-copy-last">
            <CopySteps text={saved === undefined ? null : JSON.stringify(saved)} />
          </span>
        </>
      }
    >
      <PropertyList
        properties={[
          { name: 'Datacenter', value: data?.datacenter.name ?? missing },
          { name: 'Seed', value: data?.datacenter.seed ?? missing },
          {
            name: 'Timing',
            value: data
              ? `${data.datacenter.timing.profile}, jitter ${data.datacenter.timing.jitter ? 'on' : 'off'}`
              : missing,
          },
          { name: 'State hash', value: data ? <code>{data.hash}</code> : missing },
          {
            name: 'API provided by',
            value: apiMode() === 'service-worker' ? 'Mock service worker' : 'This page',
          },
          {
            name: 'API description',
            value: (
              <a href="./openapi.json" target="_blank" rel="noreferrer">
                openapi.json
              </a>
            ),
          },
          { name: 'Tested in', value: 'Chromium' },
        ]}
      />
    </Dialog>
  );
}
