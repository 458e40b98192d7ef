/** A virtual machine as an audience knows it: by its application, and by whether they can use it. */
import { APP_WORDS, tileLook } from '../../../explain/picture/tile-look.ts';
import type { GuestCluster } from '../../../domain/guest-clusters.ts';
import type { VmId } from '../../../domain/ids.ts';
import type { Vm } from '../../../domain/records/virtual-machines.ts';
import type { SimMs } from '../../../domain/units.ts';
import type { DatacenterState } from '../../../store/datacenter-store.ts';
import { roleText } from '../../../store/guest-role.ts';
import type { Status } from '../../../ui/status-badge.tsx';

export type Service = {
  id: VmId;
  title: string;
  tone: Status;
  word: string;
  /** The time until it is available. */
  left: string;
  fraction: number | undefined;
  /** The word under which it is counted where there is no room for its name. */
  count: string;
  isInFocus: boolean;
};

const COUNTS: Partial<Record<Status, string>> = {
  ok: 'running',
  good: 'running',
  error: 'down',
  warning: 'waiting',
};

const partnerLook = (vm: Vm, cluster: GuestCluster): Pick<Service, 'tone' | 'word'> => {
  const role = roleText(cluster, vm.id);
  if (role === 'passive') return { tone: 'ok', word: 'Partner, standing by' };
  if (role === 'active')
    return { tone: cluster.pastOutages.length > 0 ? 'good' : 'ok', word: 'Partner, active' };
  return role === 'starting' ? { tone: 'busy', word: 'Taking over' } : { tone: 'error', word: 'App down' };
};

/** What came back after `newsSince` stays green: at 20× the ten seconds of the Map would be gone in a blink. */
export const serviceOf = (
  vm: Vm,
  state: DatacenterState,
  newsSince: SimMs,
  focus: readonly Vm[],
): Service => {
  const look = tileLook(vm, state);
  const isInFocus = focus.includes(vm);
  const hasTwin = isInFocus && focus.some((other) => other !== vm && other.app === vm.app);
  const title = vm.app === 'none' || hasTwin ? vm.name : APP_WORDS[vm.app];
  const work = vm.migration !== null ? 'moving' : vm.outage?.planned === false ? 'restarting' : 'busy';
  const service: Service = {
    id: vm.id,
    title,
    tone: look.tone,
    word: look.word,
    left: look.tone === 'busy' ? (look.more ?? '').replace(' left', '') : '',
    fraction: look.fraction,
    count: look.tone === 'busy' ? work : (COUNTS[look.tone] ?? look.tone),
    isInFocus,
  };
  if (look.tone !== 'ok' && look.tone !== 'good') return service;
  const partners = vm.guestCluster && state.tables.guestClusters.get(vm.guestCluster);
  if (partners) return { ...service, ...partnerLook(vm, partners) };
  return look.tone === 'good' || (vm.pastOutages[0]?.to ?? -1) >= newsSince
    ? { ...service, tone: 'good', word: 'Available' }
    : { ...service, word: title === vm.name ? look.word : vm.name };
};
