/** Lets any view ask the window to open the form of a setting or an action, which only the window can do. */
import { useEffect, useEffectEvent } from 'react';
import { createStore } from 'zustand';
import type { PlannedChange } from '../../../simulation/domain/hosts/upgrades.ts';
import type { ArrayId, ClusterId, HostId, SiteId, VmId } from '../../../simulation/domain/ids.ts';
import type { ClusterOs } from '../../../simulation/domain/versions/cluster-os.ts';

export type RequestedForm =
  | { command: 'configureHeartbeat'; on: ClusterId }
  | { command: 'updateCluster'; on: ClusterId }
  | { command: 'upgradeCluster'; on: ClusterId; to?: ClusterOs }
  | { command: 'configureGroup'; on: VmId }
  | { command: 'failOverSite'; on: SiteId }
  | { command: 'resyncReplication'; on: ArrayId }
  | { command: 'changePlan'; change: PlannedChange }
  | { command: 'goBack'; vm: VmId; copy: string }
  | { command: 'migrate'; vms: VmId[]; to: HostId }
  | { command: 'failOverVm'; vms: VmId[]; replica: 'unplanned' | 'former'; connect: VmId[] | undefined };

const requested = createStore<{ form: RequestedForm | null }>(() => ({ form: null }));

export const requestForm = (form: RequestedForm): void => requested.setState({ form });

export const useRequestedForm = (open: (form: RequestedForm) => void): void => {
  const onRequested = useEffectEvent(open);
  useEffect(() => requested.subscribe(({ form }) => form && onRequested(form)), []);
};
