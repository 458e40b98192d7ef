/** The Summary of a virtual machine: where its downtime went, what it needs and serves, and its load. */
import { useMemo, type ReactNode } from 'react';
import { useAnswer } from '../../../api-hooks/use-current.ts';
import type { VmId } from '../../../../simulation/domain/ids.ts';
import { hasColdBootMark, isServing } from '../../../../simulation/domain/machines/vm-status.ts';
import { axisAt, isOnAxis } from '../../../../simulation/domain/outages/recent.ts';
import type { Vm } from '../../../../simulation/domain/records/virtual-machines.ts';
import { failedMigration } from '../../../view-models/dashboard/course.ts';
import { vmNeeds, vmServes, wiredTone } from '../../../view-models/dashboard/needs.ts';
import type { Wire, WiredItem } from '../../../view-models/dashboard/wires.ts';
import { whereIs } from '../../../view-models/picture/moves.ts';
import { tileAppearance } from '../../../view-models/picture/tile-appearance.ts';
import { formatDuration } from '../../../../lib/format/format.ts';
import type { DatacenterState } from '../../../store/datacenter-store.ts';
import { useEntity } from '../../../store/hooks.tsx';
import { nameOfIn } from '../../../store/name-of.ts';
import { useDerived } from '../../../store/selectors/rows.ts';
import { stableValue } from '../../../store/memo/stable-rows.ts';
import { vmRowIn } from '../../../store/selectors/vms/vm-rows.ts';
import type { ViewProps } from '../../../ui/layout/view-props.ts';
import {
  PictureCaption,
  SummaryFrame,
  type AbnormalProperty,
} from '../../../components/dashboard/summary.tsx';
import { WiredChip, Wiring } from '../../../components/dashboard/wiring.tsx';
import { AppGlyph } from '../../../components/picture/app-glyph.tsx';
import { heartbeatText, NO_CONTACT } from './guest-heartbeat.ts';
import { Thumbnail } from './thumbnail.tsx';
import { WideBar } from './wide-bar.tsx';
import './vm-summary.css';

const warning = (text: string): AbnormalProperty => ({ status: 'warning', text });

const abnormalOf = (vm: Vm, state: DatacenterState): (AbnormalProperty | false)[] => {
  const { tone, text } = tileAppearance(vm, state);
  const activity = vmRowIn(state, vm.id)?.activity ?? '';
  const failed = failedMigration(vm, state);
  return [
    tone === 'error' || tone === 'warning'
      ? { status: tone, text }
      : activity !== '' && { status: 'busy', text: activity },
    failed !== undefined &&
      isOnAxis({ to: failed.endedAt }, axisAt(state.at)) &&
      warning(`The last migration, to ${nameOfIn(state.tables)(failed.to)}, failed`),
    tone !== 'busy' && heartbeatText(vm) === NO_CONTACT && warning('No heartbeat'),
    vm.replica !== undefined &&
      vm.replica.health !== 'Normal' &&
      warning(`Replication: ${vm.replica.health}`),
    !vm.integrationServices && warning(vm.esx ? 'No VMware Tools' : 'No integration components'),
    vm.clockBehindMs > 0 && warning(`Clock ${formatDuration(vm.clockBehindMs)} behind`),
    isServing(vm) &&
      tone !== 'warning' &&
      hasColdBootMark(vm, state.at) && { status: 'info', text: 'Cold boot, memory lost' },
  ];
};

const MAX_LINKS = 3;

const moreText = ({ length }: readonly WiredItem[]) =>
  length > MAX_LINKS ? `${MAX_LINKS} of ${length}` : undefined;

const appearanceOf = ({ tone }: WiredItem): Wire['look'] => (tone === 'error' ? 'lost' : 'idle');

function NeedsAndServes({ vm, goTo }: { vm: Vm } & Pick<ViewProps, 'goTo'>) {
  const services = useAnswer('services', { isCostly: true }).data?.items;
  const all = useDerived(
    useMemo(
      () =>
        stableValue((state) => ({
          needs: vmNeeds(vm, state),
          serves: vmServes(vm, services ?? [], state),
          tone: wiredTone(tileAppearance(vm, state).tone),
          host: whereIs(vm, state.tables),
        })),
      [vm, services],
    ),
  );
  const [needs, serves] = [all.needs.slice(0, MAX_LINKS), all.serves.slice(0, MAX_LINKS)];
  const needed = needs.map((thing, i) => {
    const kind = thing.id.split(':')[0] as 'host' | 'lun' | 'network';
    return (
      <WiredChip
        key={i}
        thing={thing}
        icon={kind}
        onOpen={() => (kind === 'lun' ? goTo('storage', thing.id) : goTo('hosts', all.host))}
      />
    );
  });
  const served = serves.map((thing, i) => (
    <WiredChip key={i} thing={thing} icon="user" onOpen={() => goTo('services', thing.id)} />
  ));
  return (
    <div className="summary-part vm-wiring">
      <div>
        <PictureCaption title="Needs" note={moreText(all.needs)} />
        {serves.length > 0 && <PictureCaption title="Serves" note={moreText(all.serves)} />}
      </div>
      <Wiring
        columns={[
          needed,
          [
            <span
              key="vm"
              className="wired"
              data-tone={all.tone}
              role="img"
              aria-label={`${vm.name} needs these${serves.length > 0 ? ', and serves the following' : ''}`}
            >
              <AppGlyph app={vm.app} />
            </span>,
          ],
          served,
        ]}
        wires={[
          needs.map((thing, from) => ({ from, to: 0, look: appearanceOf(thing) })),
          serves.map((thing, to) => ({ from: 0, to, look: appearanceOf(thing) })),
        ]}
      />
    </div>
  );
}

type VmSummaryProps = Pick<ViewProps, 'goTo'> & {
  id: VmId;
  slots: { charts: (of: VmId) => ReactNode };
  onWhy?: () => void;
};

export function VmSummary({ id, slots, goTo, onWhy }: VmSummaryProps) {
  const vm = useEntity('vms', id);
  const abnormal = useDerived(useMemo(() => stableValue((state) => (vm ? abnormalOf(vm, state) : [])), [vm]));
  return (
    vm && (
      <div className="vm-summary">
        <Thumbnail vm={id} />
        <SummaryFrame of={id} abnormal={abnormal}>
          <WideBar vm={vm} onWhy={onWhy} />
          <div className="summary-across vm-across">
            <NeedsAndServes vm={vm} goTo={goTo} />
            {slots.charts(id)}
          </div>
        </SummaryFrame>
      </div>
    )
  );
}
