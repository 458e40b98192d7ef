/**
 * Finds what keeps a machine off other hosts: a local file, an unreachable volume, a missing or disconnected network,
 * or too few processors.
 */
import type { ImportEvidence, EvidenceTopic } from '../../../../simulation/domain/import/evidence.ts';
import { nameKey } from '../../../../simulation/domain/names.ts';
import type { InventoryHost, InventoryMachine, PortGroup } from '../inventory.ts';
import type { ConversionContext } from './machines.ts';
import { validNameOf } from './notes.ts';

/** `excludes` gets null for a host that is not in the files. */
export type PlacementBlocker = {
  cause: Pick<ImportEvidence, 'topic' | 'volume' | 'network' | 'count'>;
  excludes: (host: InventoryHost | null) => boolean;
};

export const isLocalVolume = (volume: string, { volumes, settings }: ConversionContext): boolean => {
  const kind = volumes.get(volume)?.kind;
  return kind === 'local' || (kind === 'drive' && settings.drives === 'local');
};

const excludingOthers =
  (home: InventoryHost | undefined): PlacementBlocker['excludes'] =>
  (host) =>
    home !== undefined && host !== home;

const isNamed = (wanted: string) => (it: { name: string }) => it.name.toLowerCase() === wanted.toLowerCase();

const hasSwitch = ({ switches }: InventoryHost, wanted: string): boolean => switches.some(isNamed(wanted));

/** Compares exactly, because port group names are case-sensitive in VMware. */
const portGroupOn = (host: InventoryHost, { name }: PortGroup) =>
  host.portGroups?.find((it) => it.name === name);

/** Returns the name that a machine's switch has on `host`. VMware finds the switch by port group, whatever its name. */
const switchOn = (host: InventoryHost, name: string, { portGroups = [] }: InventoryMachine): string => {
  const own = portGroups.find((it) => it.switch === name);
  return (own && portGroupOn(host, own)?.switch) ?? name;
};

/** Returns blockers that exclude the hosts on which a volume or virtual switch of the machine has no working link. */
const linkBlockers = (source: InventoryMachine): PlacementBlocker[] => [
  ...source.volumes.map((name): PlacementBlocker => ({
    cause: { topic: 'no-path', volume: validNameOf(name) },
    excludes: (host) =>
      host?.paths.some((it) => it.working === 0 && it.dead > 0 && nameKey(it.volume) === nameKey(name)) ??
      false,
  })),
  ...source.switches.map((name): PlacementBlocker => ({
    cause: { topic: 'no-uplink', network: validNameOf(name) },
    excludes: (host) =>
      host?.switches.some(
        (it) => it.uplinks === 0 && nameKey(it.name) === nameKey(switchOn(host, name, source)),
      ) ?? false,
  })),
];

const lacksSwitch = (name: string): PlacementBlocker => ({
  cause: { topic: 'no-switch', network: validNameOf(name) },
  excludes: (host) => host !== null && host.switches.length > 0 && !hasSwitch(host, name),
});

/**
 * Returns a machine's port group blockers. A port group that its own host does not list belongs to a distributed
 * switch, which has the same name on all hosts.
 */
const ofPortGroups = ({ portGroups = [] }: InventoryMachine, home: InventoryHost): PlacementBlocker[] =>
  (home.portGroups?.length ? portGroups : []).flatMap((group): PlacementBlocker | [] => {
    if (!portGroupOn(home, group)) return hasSwitch(home, group.switch) ? lacksSwitch(group.switch) : [];
    return {
      cause: { topic: 'no-port-group', network: validNameOf(group.name) },
      excludes: (host) => host !== null && Boolean(host.portGroups?.length) && !portGroupOn(host, group),
    };
  });

/**
 * Returns the switches of a VMware machine that no other host in `able` has, unless lists of port groups settle the
 * question.
 */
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
const maxProcessors = (host: InventoryHost | null): number =>
  (host?.logicalProcessors ?? Infinity) * (host?.mayHaveThreads ? 2 : 1);

const ofProcessors = (
  { processors }: InventoryMachine,
  home: InventoryHost | undefined,
  fewest: number,
): PlacementBlocker[] =>
  processors && processors > fewest && home && maxProcessors(home) >= processors
    ? [
        {
          cause: { topic: 'few-processors', count: processors },
          excludes: (host) => maxProcessors(host) < processors,
        },
      ]
    : [];

const volumeBlockers = (
  source: InventoryMachine,
  home: InventoryHost | undefined,
  context: ConversionContext,
): PlacementBlocker[] =>
  source.volumes.flatMap((name): PlacementBlocker | [] => {
    const { hosts = [], accessible, servedBy } = context.volumes.get(name) ?? {};
    const blocker = (topic: EvidenceTopic, excludes = excludingOthers(home)) => ({
      cause: { topic, volume: validNameOf(name) },
      excludes,
    });
    if (isLocalVolume(name, context)) return blocker('local-disk');
    if (home && servedBy === home.name) return blocker('node-share');
    if (accessible === false && source.power !== 'off') return blocker('volume-down');
    return home && hosts.includes(home.name)
      ? blocker('reach', (host) => host !== null && !hosts.includes(host.name))
      : [];
  });

const hasDeadLink = ({ paths, switches }: InventoryHost): boolean =>
  paths.some(({ working }) => working === 0) || switches.some(({ uplinks }) => uplinks === 0);

/**
 * Returns a function that lists a machine's blockers among these hosts. A list that lacks the machine's own host or
 * switch is not trusted.
 */
export const blockersAmong = (hosts: readonly InventoryHost[], context: ConversionContext) => {
  const byName = new Map(hosts.map((host) => [host.name, host]));
  const fewest = hosts.reduce((fewest, host) => Math.min(fewest, maxProcessors(host)), Infinity);
  const hasDeadLinks = hosts.some(hasDeadLink);
  return (source: InventoryMachine): PlacementBlocker[] => {
    const home = byName.get(source.host ?? '');
    const blockers = [
      ...volumeBlockers(source, home, context),
      ...(hasDeadLinks ? linkBlockers(source) : []),
      ...ofProcessors(source, home, fewest),
    ];
    // On VMware, an ISO file blocks only vMotion.
    if (home?.platform !== 'hyper-v') return home ? [...blockers, ...ofPortGroups(source, home)] : blockers;
    const ofSwitches = source.switches.filter((name) => hasSwitch(home, name)).map(lacksSwitch);
    const ofIso: PlacementBlocker[] = source.hasLocalIso
      ? [{ cause: { topic: 'local-iso' }, excludes: excludingOthers(home) }]
      : [];
    return [...blockers, ...ofSwitches, ...ofIso];
  };
};
