/** Sets the targets of the datacenter, and those that single services have of their own. */
import { useState } from 'react';
import { OwnTargetSelect, Presets, TargetSelect } from './target-controls.tsx';
import { Dialog } from '../../../../console/ui/layout/dialog.tsx';
import type { TargetName } from '../../../../simulation/domain/targets/targets.ts';
import { FAILURE_LABELS } from '../../../../simulation/domain/failures/strike.ts';
import { type OwnTargetName, OWN_TARGET_NAMES } from '../../../../simulation/domain/targets/own-targets.ts';
import type { ScenarioService } from '../../../../simulation/domain/services/settings.ts';
import { useAnswer } from '../../../../console/api-hooks/use-current.ts';
import { Button } from '../../../../console/ui/controls/button.tsx';
import { forEachTarget } from '../../../../simulation/domain/targets/stored-targets.ts';
import { LinkButton } from '../../../../console/ui/controls/link-button.tsx';

const ROWS: readonly { label: string; name: TargetName }[] = [
  { label: FAILURE_LABELS.host, name: 'hostMinutes' },
  { label: FAILURE_LABELS.storage, name: 'storageMinutes' },
  { label: FAILURE_LABELS.patching, name: 'patchingMinutes' },
  { label: 'Storage destroyed, or fire', name: 'siteMinutes' },
  { label: 'Work lost, except where you accept', name: 'lostWorkMinutes' },
  { label: FAILURE_LABELS.ransomware, name: 'attackMinutes' },
  { label: 'Work lost to ransomware', name: 'attackLostWorkMinutes' },
];

const OWN_HEADINGS: Record<OwnTargetName, string> = {
  downtimeMinutes: 'Host or storage',
  disasterMinutes: 'Disaster',
  lostWorkMinutes: 'Work lost',
};

type Props = { services: readonly ScenarioService[] | undefined; onSetup: () => void; onClose: () => void };

/** `services` is undefined if the datacenter lists none. */
export function TargetsDialog({ services, onSetup, onClose }: Props) {
  const targets = useAnswer('targets').data?.targets ?? null;
  // They stay while the setup is read again, so that the focus does too.
  const [known, setKnown] = useState(services);
  if (services && services !== known) setKnown(services);
  const own = known?.filter(({ role }) => !role);
  return (
    <Dialog
      title="Targets"
      topic="Risks"
      description="How long services may be down, and how much work they may lose. Each change applies at once."
      open
      onClose={onClose}
      buttons={<Button onClick={onClose}>Close</Button>}
    >
      <div className="targets-form">
        <Presets targets={targets ?? forEachTarget(() => null)} />
        <table aria-label="Targets of the datacenter">
          <tbody>
            {ROWS.map(({ label, name }) => (
              <tr key={name}>
                <th scope="row">{label}</th>
                <td>
                  <TargetSelect name={name} minutes={targets?.[name] ?? null} />
                </td>
              </tr>
            ))}
          </tbody>
        </table>
        {own ? (
          <table aria-label="Targets of single services">
            <thead>
              <tr>
                <th scope="col">Service</th>
                {OWN_TARGET_NAMES.map((name) => (
                  <th key={name} scope="col">
                    {OWN_HEADINGS[name]}
                  </th>
                ))}
              </tr>
            </thead>
            <tbody>
              {own.map((service) => (
                <tr key={service.name}>
                  <th scope="row">{service.name}</th>
                  {OWN_TARGET_NAMES.map((name) => (
                    <td key={name}>
                      <OwnTargetSelect {...{ service, name }} />
                    </td>
                  ))}
                </tr>
              ))}
            </tbody>
          </table>
        ) : (
          <p className="ui-muted">
            A service can have targets of its own.{' '}
            <LinkButton onClick={onSetup}>Enter your services in Setup</LinkButton>
          </p>
        )}
      </div>
    </Dialog>
  );
}
