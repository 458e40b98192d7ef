/** The failures that an audience can request. Each request picks its own target, so that a clicker is enough. */
import type { Fault } from '../../simulation/domain/faults.ts';
import type { HostId, NetworkId } from '../../simulation/domain/ids.ts';
import { listed } from '../../simulation/domain/text/listed.ts';
import type { CaseKind } from '../../plan/risks/model/analysis.ts';
import { picturePartsOf } from '../../console/view-models/picture/parts.ts';
import type { DatacenterState } from '../../console/store/datacenter-store.ts';
import { EVERYTHING, framing } from './picture/framing.ts';
import type { ClusterMembers } from '../../plan/risks/model/worst-case.ts';
import { membersOf } from '../../plan/risks/views/marked-map/members.ts';
import { isServing } from '../../simulation/domain/machines/vm-status.ts';
import { keepsDataElsewhere } from '../../simulation/domain/machines/encryption.ts';

type Choice = { name: string; fault: Fault };

/** Identifies the cases of Risks to choose from. */
export type RiskQuery = { kind: CaseKind; members: ClusterMembers };

/**
 * If `faults` is empty, `about` says why. With `asked`, Risks picks among the `choices`, and `faults` is the fallback
 * if it names none of them.
 */
export type AudienceRequest = {
  label: string;
  about: string;
  faults: Fault[];
  choices: Choice[];
  asked?: () => RiskQuery;
};

const LABELS = {
  host: ['A host', 'Cuts the power to', 'the host', 'No host is running.'],
  pair: ['Two hosts', 'Cuts the power to', 'the two hosts', 'Fewer than two hosts are running.'],
  switch: ['A switch', 'Turns off the switch of', 'the network', 'No switch is working.'],
  drive: ['A drive', 'Fails a drive of', 'the host', 'No host is running.'],
  array: ['An array', 'Turns off', 'the array', 'No array is working.'],
  site: ['A site', 'Takes down', 'the site', 'No site is running.'],
};

/** Targets the selected machine, or else the one with the most data, because Risks does not simulate this failure. */
const ransomwareIn = (
  { tables }: DatacenterState,
  hosts: readonly HostId[],
  selected: string | null,
): AudienceRequest => {
  const label = 'Ransomware';
  const vm = hosts
    .flatMap((host) => tables.hosts.get(host)!.vms.map((id) => tables.vms.get(id)!))
    .filter((it) => isServing(it) && !keepsDataElsewhere(it))
    .toSorted((a, b) => Number(b.id === selected) - Number(a.id === selected) || b.diskMB - a.diskMB)
    .at(0);
  if (!vm) return { label, about: 'No suitable virtual machine is running.', faults: [], choices: [] };
  const fault: Fault = { kind: 'dataEncrypted', vm: vm.id };
  return {
    label,
    about: `Encrypts the data of ${vm.name}.`,
    faults: [fault],
    choices: [{ name: vm.name, fault }],
  };
};

const membersIn = (state: DatacenterState, host: HostId): ClusterMembers =>
  membersOf(state).find(({ hosts }) => hosts.has(state.tables.hosts.get(host)!.name))!;

export const faultsFor = ({ faults, choices }: AudienceRequest, names: readonly string[]): Fault[] => {
  const named = choices.filter(({ name }) => names.includes(name));
  return named.length === faults.length ? named.map(({ fault }) => fault) : faults;
};

/**
 * Returns the requests. Their choices are the working parts in the picture, the likeliest first. A selected host is
 * used without consulting Risks.
 */
export const audienceRequestsOf = (state: DatacenterState, selected: string | null): AudienceRequest[] => {
  const { tables } = state;
  const frames = framing(tables, EVERYTHING, [selected ?? '']);
  const frame =
    frames.find(({ hosts }) => hosts.some((id) => id === selected)) ??
    frames.find(
      ({ cluster, hosts }) => cluster && hosts.some((id) => tables.hosts.get(id)!.vms.length > 0),
    ) ??
    frames.at(0);
  if (!frame) return [];
  const request = (kind: keyof typeof LABELS, choices: Choice[]): AudienceRequest => {
    const [label, verb, noun, none] = LABELS[kind];
    const count = kind === 'pair' ? 2 : 1;
    if (choices.length < count) return { label, about: none, faults: [], choices };
    const first = choices.slice(0, count);
    const faults = first.map(({ fault }) => fault);
    return choices.length === count || ('host' in faults[0] && faults[0].host === selected)
      ? { label, faults, choices, about: `${verb} ${listed(first.map(({ name }) => name))}.` }
      : {
          label,
          faults,
          choices,
          about: `${verb} ${noun} with the most at stake.`,
          asked: () => ({ kind, members: membersIn(state, frame.hosts[0]) }),
        };
  };
  const hosts = [...new Set([frame, ...frames].flatMap((one) => one.hosts))]
    .map((id) => tables.hosts.get(id)!)
    .filter(({ power }) => power.kind !== 'off')
    .toSorted((a, b) => Number(b.id === selected) - Number(a.id === selected) || b.vms.length - a.vms.length);
  const ofHosts = (kind: 'nodePowerLoss' | 'driveFailure') =>
    hosts.map(({ id, name }): Choice => ({ name, fault: { kind, host: id } }));
  const { switches, arrays, rooms } = picturePartsOf(state, frame);
  const works = (part: { state: string }) => part.state !== 'failed';
  const forGuests = (id: NetworkId) => Number(tables.networks.get(id)!.purpose === 'guest');
  return [
    request('host', ofHosts('nodePowerLoss')),
    request('pair', ofHosts('nodePowerLoss')),
    request(
      'switch',
      switches
        .filter(works)
        .toSorted((a, b) => forGuests(b.id) - forGuests(a.id))
        .map(({ id, name }) => ({ name, fault: { kind: 'networkDown', network: id } })),
    ),
    arrays.some(({ pool }) => pool)
      ? request('drive', ofHosts('driveFailure'))
      : request(
          'array',
          arrays.filter(works).map(({ id, name }) => ({ name, fault: { kind: 'arrayDown', array: id } })),
        ),
    request(
      'site',
      rooms.length === 0 && hosts.length > 0
        ? [{ name: 'all hosts and arrays', fault: { kind: 'sitePowerLoss' } }]
        : rooms
            .filter((one) => works(one) && one.hosts.length > 0)
            .map(({ id, name }) => ({ name, fault: { kind: 'siteLoss', site: id } })),
    ),
    ransomwareIn(state, frame.hosts, selected),
  ];
};
