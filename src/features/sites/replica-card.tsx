/** Hyper-V Replica from one site to another: the health of each virtual machine, and what a failover would lose. */
import { useReplica } from '../../client/data-protection.ts';
import type { Vm } from '../../domain/records/virtual-machines.ts';
import { TONES } from '../../explain/picture/part-state.ts';
import { formatCount } from '../../format/format.ts';
import { useDatacenter } from '../../store/hooks.tsx';
import { StatusBadge } from '../../ui/controls/status-badge.tsx';
import type { SiteRow } from './site-rows.ts';

/** Each one is a question to the engine. The worst come first. */
const MOST_LISTED = 8;
/** While the clock runs, they are asked again this often in real time. */
const RENEW_MS = 5_000;

export function ReplicaCard({ from, flow }: { from: string; flow: SiteRow['flows'][number] }) {
  const { to, sends, state, word, vms } = flow;
  const title = sends
    ? `Hyper-V Replica from ${from} to ${to.name}`
    : `Failed over from ${to.name} to ${from}`;
  return (
    <section className="sites-card" aria-label={title}>
      <header>
        <h3>{title}</h3>
        <StatusBadge status={TONES[state]} text={word} />
      </header>
      <dl className="sites-replicas">
        {vms.slice(0, MOST_LISTED).map((vm) => (
          <Replicated key={vm.id} vm={vm} />
        ))}
      </dl>
      {vms.length > MOST_LISTED && (
        <p className="ui-muted">Virtual Machines lists {formatCount(vms.length - MOST_LISTED)} more.</p>
      )}
    </section>
  );
}

function Replicated({ vm }: { vm: Vm }) {
  const isVeiled = useDatacenter(({ veiled }) => veiled);
  const fresh = useDatacenter(({ transport: { mode }, at }) =>
    mode === 'paused' ? at : Math.floor(Date.now() / RENEW_MS),
  );
  const { health, because } = vm.replica!;
  const { data: report } = useReplica(vm.id, `${fresh} ${because} ${isVeiled}`);
  return (
    <div>
      <dt>{vm.name}</dt>
      <dd>{isVeiled ? health : report?.summary}</dd>
    </div>
  );
}
