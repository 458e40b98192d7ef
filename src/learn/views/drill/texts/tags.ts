/** The last answer about a host or a virtual machine, which stays on it in the picture until its state changes. */
import { openRepairIn } from '../../../../simulation/domain/exercise/repairs.ts';
import type { Vm } from '../../../../simulation/domain/records/virtual-machines.ts';
import { SECOND, type SimMs } from '../../../../simulation/domain/units.ts';
import { formatDuration } from '../../../../lib/format/format.ts';
import type { DatacenterState } from '../../../../console/store/datacenter-store.ts';
import { lookUpId } from '../../../../console/view-models/picture/topology.ts';
import { runningDrillIn } from './requests.ts';
import type { ExtraTag } from '../../../../console/components/picture/object-extras.tsx';

const WORDS = {
  ping: { pending: 'Ping', yes: 'Replies', no: 'No reply' },
  controller: { pending: 'Controller', yes: 'Has power', no: 'No answer' },
};

export const remainingTimeText = (ms: SimMs): string =>
  formatDuration(Math.max(0, Math.ceil(ms / SECOND)) * SECOND);

const changesOf = ({ phase, outage, pastOutages }: Vm): (SimMs | null | undefined)[] => [
  phase.since,
  phase.kind === 'running' && 'since' in phase.guest ? phase.guest.since : null,
  outage?.from,
  pastOutages.at(-1)?.to,
];

export const tagOn = (state: DatacenterState, id: string): ExtraTag | null => {
  const drill = runningDrillIn(state);
  if (!drill || state.past) return null;
  const [vm, host] = [lookUpId(state.tables.vms, id), lookUpId(state.tables.hosts, id)];
  const name = (vm ?? host)?.name;
  const last = drill.evidence
    .filter(({ of }) => name !== undefined && of === name)
    .toSorted((a, b) => a.endsAt - b.endsAt)
    .at(-1);
  if (!last || last.evidence === 'call') return null;
  const words = WORDS[last.evidence];
  if (!last.answer)
    return { text: `${words.pending}: ${remainingTimeText(last.endsAt - state.at)}`, kind: 'pending' };
  const repaired = drill.repairs
    .filter((one) => one.outcome === 'helped' && openRepairIn(drill.work, one.id)?.name === name)
    .map(({ endsAt }) => endsAt);
  const changes = [...(vm ? changesOf(vm) : [host!.power.since]), ...repaired];
  if (changes.some((at) => (at ?? -1) >= last.endsAt)) return null;
  const kind = last.answer.responds ? 'yes' : 'no';
  return { text: words[kind], kind };
};
