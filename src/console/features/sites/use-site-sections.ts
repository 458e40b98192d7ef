/** The actions of the Sites view: a section for each site and each link. With one site, only Add site. */
import { useRunAction, type CommandName } from '../../api-hooks/run-action.tsx';
import type { Fault } from '../../../simulation/domain/faults.ts';
import { sameFault } from '../../../simulation/domain/faults.ts';
import {
  faultOfferText,
  offerText,
  type OfferedAction,
} from '../../../simulation/domain/forecasts/offers.ts';
import type { SiteLink } from '../../../simulation/domain/records/sites.ts';
import { outsideDrills } from '../../../simulation/domain/terms/hidden.ts';
import { TO_REPLICAS } from '../../view-models/picture/replica-flows.ts';
import { useAll, useDatacenter } from '../../store/hooks.tsx';
import { useReadOnly } from '../../store/selectors/rows.ts';
import type { ActionListProps } from '../../ui/menus/action-list.tsx';
import type { Action } from '../../ui/menus/action.ts';
import type { SiteRow } from './site-rows.ts';
import { useTables } from '../../store/use-tables.ts';
import { recoveryActionsOf } from '../../view-models/disaster/recovery-entries.ts';

export const useSiteSections = (
  sites: readonly SiteRow[],
  onCommand: (name: CommandName, on: string | null) => void,
): (ActionListProps & { id: string; actions: Action[] })[] => {
  const runAction = useRunAction();
  const disabled = useReadOnly();
  const isRedacted = useDatacenter((state) => state.isRedacted);
  const tables = useTables();
  const faults = useAll('faults');
  const links = useAll('siteLinks');
  const clusters = useAll('clusters');
  const form = (name: CommandName, on: string | null, label: string, icon: Action['icon']): Action => ({
    id: `${name}-${on}`,
    label,
    icon,
    disabled,
    run: () => onCommand(name, on),
  });
  const asking = (name: OfferedAction, on: string, label: string, icon: Action['icon']): Action => ({
    ...form(name, on, label, icon),
    asks: offerText(name, on),
  });
  if (sites.length === 0)
    return [
      { id: '', title: 'Sites', actions: [form('addSite', clusters.at(0)?.id ?? null, 'Add site…', 'add')] },
    ];
  const toggle = (id: string, fault: Fault, [inject, heal]: [string, string]): Action => {
    const active = faults.find((one) => sameFault(one.fault, fault));
    return active
      ? {
          id,
          label: heal,
          icon: 'heart',
          disabled,
          run: () => void runAction('healFault', { fault: active.id }),
        }
      : {
          id,
          label: inject,
          icon: 'bolt',
          danger: true,
          disabled,
          asks: faultOfferText(fault),
          run: () => void runAction('injectFault', { fault }),
        };
  };
  const ofArrays = ({ id, sources }: SiteRow): Action[] => [
    form('failOverSite', id, 'Fail over site…', 'migrate'),
    ...sources.flatMap(({ array, isSuspended }) =>
      isSuspended ? asking('resyncReplication', array, 'Resynchronize…', 'array') : [],
    ),
    ...sources.map(({ array }) => form('configureReplication', array, 'Replication settings…', 'settings')),
    asking('updateSiteAddresses', id, 'Update addresses and DNS…', 'network'),
  ];
  const ofSite = (site: SiteRow): Action[] => {
    const { id, name, sources, failsOverToReplicas } = site;
    const loss = toggle(id, { kind: 'siteLoss', site: id }, [`Take down ${name}`, `Restore ${name}`]);
    const fire = toggle(`fire-${id}`, { kind: 'siteDestroyed', site: id }, [`Destroy ${name} (fire)`, '']);
    return [
      ...(sources.length > 0 ? ofArrays(site) : []),
      ...(failsOverToReplicas ? [form('failOverSite', id, TO_REPLICAS, 'migrate')] : []),
      ...outsideDrills(
        { isRedacted },
        ...(site.damage ? recoveryActionsOf(tables, runAction, disabled) : [loss, fire]),
      ),
    ];
  };
  const ofLink = ({ id, name }: SiteLink): Action[] =>
    outsideDrills(
      { isRedacted },
      toggle(id, { kind: 'siteLinkLoss', siteLink: id }, [`Cut the link ${name}`, `Repair the link ${name}`]),
    );
  return [
    ...sites.map((site) => ({ id: site.id, title: site.name, actions: ofSite(site) })),
    ...links.map((link) => ({ id: link.id, title: link.name, actions: ofLink(link) })),
  ].filter(({ actions }) => actions.length > 0);
};
