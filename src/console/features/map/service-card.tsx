/** The card of a clicked service tile: its users and cost, its machines, and those that it needs. */
import { useAnswer } from '../../api-hooks/use-current.ts';
import { Card } from '../../components/picture/card-view.tsx';
import { useServiceTiles } from '../../components/work-flow/service-row.tsx';
import type { VmId } from '../../../simulation/domain/ids.ts';
import type { UsedService } from '../../../simulation/domain/services/work.ts';
import { amountText } from '../../../simulation/domain/business-figures/amount-text.ts';
import { formatQuantity } from '../../../lib/format/format.ts';
import { useNameOf } from '../../store/hooks.tsx';
import type { Action } from '../../ui/menus/action.ts';
import type { ViewProps } from '../../ui/layout/view-props.ts';
import { tileWithId } from './services.tsx';

type CardProps = Pick<ViewProps, 'goTo'> & {
  id: string;
  services: readonly UsedService[];
  /** The number of tiles in the layout. */
  count: number;
  onClose: () => void;
};

const MAX_NAMED = 2;

export function ServiceCard({ id, services, count, goTo, onClose }: CardProps) {
  const tile = tileWithId(useServiceTiles(services, { count, isPlain: false }), id);
  const { data } = useAnswer('services');
  const nameOf = useNameOf();
  if (!tile) return null;
  const [{ name, sessions, vms, neededVms }, ...others] = tile.services;
  const show = (service: string, label: string): Action => ({
    id: `show ${service}`,
    label,
    icon: 'info',
    run: () => goTo('services', service),
  });
  const machines = (verb: string, ids: readonly VmId[]): Action[] => {
    const names = ids.slice(0, MAX_NAMED).map(nameOf).join(', ');
    const label = `${verb} ${names}${ids.length > MAX_NAMED ? ' and others' : ''}`;
    return ids.length === 0
      ? []
      : [{ id: verb, label, icon: 'vm', run: () => goTo('virtual-machines', ids[0]) }];
  };
  const exposure = data?.items.find((it) => it.name === name)?.stakePerHour;
  const cost = data && exposure ? ` An hour down costs ${amountText(exposure, data.currency)}.` : '';
  const actions = [
    ...machines('Runs on', vms),
    ...machines('Needs', neededVms),
    show(name, 'Show details'),
    ...(others.length > 0
      ? [{ ...show('', formatQuantity(others.length, 'other service')), run: () => goTo('services', null) }]
      : []),
  ];
  return (
    <Card
      card={{ id, at: null, name, about: `${formatQuantity(sessions, 'user')}.${cost}` }}
      actions={actions}
      opensUp
      onClose={onClose}
    />
  );
}
