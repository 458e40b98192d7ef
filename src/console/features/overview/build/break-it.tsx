/** The end of the guided build: faults that test the user's decisions. */
import { useRunAction } from '../../../api-hooks/run-action.tsx';
import type { Fault } from '../../../../simulation/domain/faults.ts';
import { isServing, vmHost } from '../../../../simulation/domain/machines/vm-status.ts';
import { sessionPorts } from '../../../../simulation/domain/storage/fabrics.ts';
import type { Tables } from '../../../store/datacenter-store.ts';
import { useReadOnly } from '../../../store/selectors/rows.ts';
import { useTables } from '../../../store/use-tables.ts';
import { Section } from '../section.tsx';

type Experiment = { label: string; question: string; fault: Fault };

/**
 * Returns the faults to offer. The witness matters only when a second node is lost, so that fault follows once the
 * machine has survived the first.
 */
const experimentsOf = ({ vms, hosts, networks, faults }: Tables): Experiment[] => {
  const [vm] = vms.values();
  const host = hosts.get(vmHost(vm.phase) ?? vm.lastHost)!;
  const power = (question: string): Experiment => ({
    label: `Cut the power of ${host.name}`,
    question,
    fault: { kind: 'nodePowerLoss', host: host.id },
  });
  if (faults.size > 0) {
    const [{ fault }] = faults.values();
    const isSecond = faults.size === 1 && fault.kind === 'nodePowerLoss' && isServing(vm);
    return isSecond ? [power('Does the cluster keep quorum without a second node?')] : [];
  }
  const network = [...networks.values()].find(({ id }) => id === sessionPorts(host).at(0)?.network);
  const path = network && {
    label: `Fail the network ${network.name}`,
    question: `Does ${vm.name} keep its disk?`,
    fault: { kind: 'networkDown', network: network.id } as const,
  };
  return [power(`Does ${vm.name} come back on another node?`), ...(path ? [path] : [])];
};

export function BreakIt() {
  const experiments = experimentsOf(useTables());
  const runAction = useRunAction();
  const readOnly = useReadOnly();
  if (experiments.length === 0) return null;
  return (
    <Section title="Now break it">
      {experiments.map(({ label, question, fault }) => (
        <button
          key={fault.kind}
          type="button"
          className="overview-step"
          disabled={readOnly !== undefined}
          title={readOnly}
          onClick={() => void runAction('injectFault', { fault })}
        >
          <b>{label}</b> <small>{question}</small>
        </button>
      ))}
    </Section>
  );
}
