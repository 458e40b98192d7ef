/** What keeps a machine off other hosts: a local file, a volume that they do not reach, a network that they lack or that leads nowhere, too few processors. */
import type { Evidence } from '../../../domain/evidence.ts';
import { nameKey } from '../../../domain/names.ts';
import type { InventoryHost, InventoryMachine, PortGroup } from '../inventory.ts';
import type { Context } from './machines.ts';
import { labelOf } from './notes.ts';

/** `excludes` gets null for a host that is not in the files. */
export type Bar = {
  cause: Pick<Evidence, 'topic' | 'volume' | 'network' | 'count'>;
  excludes: (host: InventoryHost | null) => boolean;
};

export const isLocal = (volume: string, { volumes, settings }: Context): boolean => {
  const kind = volumes.get(volume)?.kind;
  return kind === 'local' || (kind === 'drive' && settings.drives === 'local');
};

const isNamed = (wanted: string) => (it: { name: string }) => it.name.toLowerCase() === wanted.toLowerCase();

const hasSwitch = ({ switches }: InventoryHost, wanted: string): boolean => switches.some(isNamed(wanted));

/** VMware tells port groups apart by letter case. */
const portGroupOn = (host: InventoryHost, { name }: PortGroup) =>
  host.portGroups?.find((it) => it.name === name);

/** The switch that stands for one of the machine's on a host: VMware finds it by the port group, whatever it is called. */
const switchOn = (host: InventoryHost, name: string, { portGroups = [] }: InventoryMachine): string => {
  const own = portGroups.find((it) => it.switch === name);
  return (own && portGroupOn(host, own)?.switch) ?? name;
};

/** The volumes and virtual switches of a machine that are there on a host, but without a working link. */
const ofLinks = (given: InventoryMachine): Bar[] => [
  ...given.volumes.map((name): Bar => ({
    cause: { topic: 'no-path', volume: labelOf(name) },
    excludes: (host) =>
      host?.paths.some((it) => it.working === 0 && it.dead > 0 && nameKey(it.volume) === nameKey(name)) ??
      false,
  })),
  ...given.switches.map((name): Bar => ({
    cause: { topic: 'no-uplink', network: labelOf(name) },
    excludes: (host) =>
      host?.switches.some(
        (it) => it.uplinks === 0 && nameKey(it.name) === nameKey(switchOn(host, name, given)),
      ) ?? false,
  })),
];

const lacksSwitch = (name: string): Bar => ({
  cause: { topic: 'no-switch', network: labelOf(name) },
  excludes: (host) => host !== null && host.switches.length > 0 && !hasSwitch(host, name),
});

/** A port group that the list of its own host lacks is one of a distributed switch, which has one name on all hosts. */
const ofPortGroups = ({ portGroups = [] }: InventoryMachine, home: InventoryHost): Bar[] =>
  (home.portGroups?.length ? portGroups : []).flatMap((group): Bar | [] => {
    if (!portGroupOn(home, group)) return hasSwitch(home, group.switch) ? lacksSwitch(group.switch) : [];
    return {
      cause: { topic: 'no-port-group', network: labelOf(group.name) },
      excludes: (host) => host !== null && Boolean(host.portGroups?.length) && !portGroupOn(host, group),
    };
  });

/** The switches of a VMware machine that no other of these hosts has, where no list of port groups settles the matter. */
export const loneSwitchesOf = (
  { switches, portGroups }: InventoryMachine,
  home: InventoryHost,
  able: readonly (InventoryHost | null)[],
): string[] => {
  const isSettled = portGroups?.length && [home, ...able].every((it) => it?.portGroups?.length);
  if (home.platform !== 'vmware' || isSettled || able.every((it) => it === home)) return [];
  return switches.filter(
    (name) => hasSwitch(home, name) && able.every((it) => it === home || lacksSwitch(name).excludes(it)),
  );
};

/** The most processors that a machine can have on a host. */
export const mostProcessors = (host: InventoryHost | null): number =>
  (host?.logicalProcessors ?? Infinity) * (host?.mayHaveThreads ? 2 : 1);

const ofProcessors = ({ processors: count }: InventoryMachine, home: InventoryHost | undefined): Bar[] =>
  count && home && mostProcessors(home) >= count
    ? [{ cause: { topic: 'few-processors', count }, excludes: (host) => mostProcessors(host) < count }]
    : [];

/** A list that lacks the machine's own host or switch is not to be trusted. */
export const barsOf = (given: InventoryMachine, home: InventoryHost | undefined, context: Context): Bar[] => {
  const isOther = (host: InventoryHost | null) => home !== undefined && host !== home;
  const ofVolumes = given.volumes.flatMap((name): Bar[] => {
    const [volume, { hosts = [], accessible, servedBy } = {}] = [labelOf(name), context.volumes.get(name)];
    if (isLocal(name, context)) return [{ cause: { topic: 'local-disk', volume }, excludes: isOther }];
    if (home && servedBy === home.name)
      return [{ cause: { topic: 'node-share', volume }, excludes: isOther }];
    if (accessible === false && given.power !== 'off')
      return [{ cause: { topic: 'volume-down', volume }, excludes: isOther }];
    return home && hosts.includes(home.name)
      ? [
          {
            cause: { topic: 'reach', volume },
            excludes: (host) => host !== null && !hosts.includes(host.name),
          },
        ]
      : [];
  });
  const ofAny = [...ofVolumes, ...ofLinks(given), ...ofProcessors(given, home)];
  // On VMware, an ISO file hinders only vMotion.
  if (home?.platform !== 'hyper-v') return home ? [...ofAny, ...ofPortGroups(given, home)] : ofAny;
  const ofSwitches = given.switches.filter((name) => hasSwitch(home, name)).map(lacksSwitch);
  const ofIso: Bar[] = given.hasLocalIso ? [{ cause: { topic: 'local-iso' }, excludes: isOther }] : [];
  return [...ofAny, ...ofSwitches, ...ofIso];
};
