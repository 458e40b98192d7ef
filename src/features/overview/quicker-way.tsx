/** The place of the failover that leads. Its code loads only once a machine is down or frozen. */
import { useDatacenter } from '../../store/hooks.tsx';
import { lazyComponent } from '../../ui/loading/lazy.tsx';
import { Part } from '../../ui/loading/part.tsx';
import { isStuck } from '../../view-models/outages/down.ts';

const FailoverButton = lazyComponent(async () => (await import('./failover-button.tsx')).FailoverButton);

export function QuickerWay() {
  return (
    useDatacenter(({ diagnosis }) => diagnosis.machines.length > 0 || isStuck(diagnosis)) && (
      <Part name="The failover" look="line" loading={null}>
        <FailoverButton />
      </Part>
    )
  );
}
