/** What an audience asks to see broken. Each request chooses its object, so that a clicker is enough. */
import type { Fault } from '../../domain/faults.ts';
import { listed } from '../../domain/text/listed.ts';
import { partsOf } from '../../explain/picture/parts.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { EVERYTHING, framing } from './picture/framing.ts';

/** Without `faults`, `about` says why there is nothing to break. */
type Request = { label: string; about: string; faults: Fault[] };

const request = (
  label: string,
  found: [about: string, ...faults: Fault[]] | false | undefined,
  none: string,
): Request => {
  const [about, ...faults] = found || [none];
  return { label, about, faults };
};

/** Each takes the next object in the picture that still works. Of hosts, that is the selected one, and then the busiest. */
export const requestsOf = (state: DatacenterState, selected: string | null): Request[] => {
  const { tables } = state;
  const frames = framing(tables, EVERYTHING, [selected ?? '']);
  const frame = frames.find(({ hosts }) => hosts.some((id) => id === selected)) ?? frames.at(0);
  if (!frame) return [];
  const hosts = [...new Set([frame, ...frames].flatMap((one) => one.hosts))]
    .map((id) => tables.hosts.get(id)!)
    .filter(({ power }) => power.kind !== 'off')
    .toSorted((a, b) => Number(b.id === selected) - Number(a.id === selected) || b.vms.length - a.vms.length);
  const ofHosts = (label: string, count: number, none: string) => {
    const some = hosts.slice(0, count);
    const faults = some.map(({ id }): Fault => ({ kind: 'nodePowerLoss', host: id }));
    const about = `Cuts the power to ${listed(some.map(({ name }) => name))}.`;
    return request(label, some.length === count && [about, ...faults], none);
  };
  const { switches, arrays, rooms } = partsOf(state, frame);
  const network = switches.find((one) => one.state !== 'failed');
  const array = arrays.find((one) => one.state !== 'failed');
  const site = rooms.find((one) => one.state !== 'failed' && one.hosts.length > 0);
  return [
    ofHosts('A host', 1, 'No host is running.'),
    ofHosts('Two hosts', 2, 'Fewer than two hosts are running.'),
    request(
      'A switch',
      network && [`Turns off the switch of ${network.name}.`, { kind: 'networkDown', network: network.id }],
      'No switch is working.',
    ),
    arrays.some(({ pool }) => pool)
      ? request(
          'A drive',
          hosts.length > 0 && [
            `Fails a drive of ${hosts[0].name}.`,
            { kind: 'driveFailure', host: hosts[0].id },
          ],
          'No host is running.',
        )
      : request(
          'An array',
          array && [`Turns off the array ${array.name}.`, { kind: 'arrayDown', array: array.id }],
          'No array is working.',
        ),
    request(
      'A site',
      rooms.length === 0
        ? hosts.length > 0 && ['Cuts the power to all hosts and arrays.', { kind: 'sitePowerLoss' }]
        : site && [`Takes down ${site.name}.`, { kind: 'siteLoss', site: site.id }],
      'No site is running.',
    ),
  ];
};
