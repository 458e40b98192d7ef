/** Three things to try after the first failover. */
import { useOpenOnVersion, useVersionOffers } from '../../client/other-versions.ts';
import { OS_KEYS, OS_NAMES } from '../../domain/cluster-os.ts';
import type { Fault } from '../../domain/faults.ts';
import type { CompareRequest } from '../../domain/runs/comparison.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { useDatacenter } from '../../store/hooks.tsx';
import { useReadOnly } from '../../store/rows.ts';
import { Icon, type IconName } from '../../ui/controls/icons.tsx';
import { useNotify } from '../../ui/layout/notices.tsx';
import { focusSentence } from './overview-band.tsx';
import { Section } from './section.tsx';

export type NextStepsProps = {
  onConnect: () => void;
  onImport: () => void;
  onCompare: (request: CompareRequest) => void;
};

type Step = { label: string; why: string; icon: IconName; run: () => void; disabled?: string };

const NEWEST = OS_KEYS.at(-1)!;

/** The failure to repeat, unless its cluster runs the newest version. */
const failureOfOlder = ({ tables }: DatacenterState): Fault | null => {
  const [active] = tables.faults.values();
  const id = active && 'host' in active.fault && tables.hosts.get(active.fault.host)?.cluster;
  const cluster = id && tables.clusters.get(id);
  return cluster && cluster.os !== NEWEST ? active.fault : null;
};

export function NextSteps({ onConnect, onImport, onCompare }: NextStepsProps) {
  const disabled = useReadOnly();
  const fault = useDatacenter(failureOfOlder);

  const openOn = useOpenOnVersion(useNotify());
  const isRefused = useVersionOffers(fault !== null)?.some(
    ({ version, reason }) => version === NEWEST && reason !== undefined,
  );
  const steps: Step[] = [
    {
      label: 'Connect to a machine',
      why: 'Type a line. Does it survive?',
      icon: 'screen',
      run: onConnect,
      disabled,
    },
    fault === null || isRefused
      ? {
          label: 'Repeat it with a change',
          why: 'Would another design do better?',
          icon: 'columns',
          run: () => onCompare({}),
        }
      : {
          label: `Repeat this failure on ${NEWEST}`,
          why: `Is ${OS_NAMES[NEWEST]} faster?`,
          icon: 'clock',
          // The other datacenter has a new Overview, whose sentence is drawn with the next frame.
          run: () =>
            void openOn({ version: NEWEST, fault }).then(
              (isOpen) => isOpen && requestAnimationFrame(focusSentence),
            ),
          disabled,
        },
    {
      label: 'Import your own cluster',
      why: 'Break a copy of it, in this browser.',
      icon: 'folder',
      run: () => onImport(),
      disabled,
    },
  ];
  return (
    <Section title="Try next">
      {steps.map((step) => (
        <button
          key={step.label}
          type="button"
          className="overview-step"
          disabled={step.disabled !== undefined}
          title={step.disabled}
          onClick={step.run}
        >
          <b>
            <Icon name={step.icon} /> {step.label}
          </b>{' '}
          <small>{step.why}</small>
        </button>
      ))}
    </Section>
  );
}
