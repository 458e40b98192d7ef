/** What keeps a machine off other hosts: a local file, a volume that they do not reach, a virtual switch that they lack or that leads nowhere. */
import type { Evidence } from '../../../domain/evidence.ts';
import { nameKey } from '../../../domain/names.ts';
import type { InventoryHost, InventoryMachine } from '../inventory.ts';
import type { Context } from './machines.ts';
import { labelOf } from './notes.ts';

/** `excludes` gets null for a host that is not in the files. */
export type Bar = {
  cause: Pick<Evidence, 'topic' | 'volume' | 'network'>;
  excludes: (host: InventoryHost | null) => boolean;
};

export const isLocal = (volume: string, { volumes, settings }: Context): boolean => {
  const kind = volumes.get(volume)?.kind;
  return kind === 'local' || (kind === 'drive' && settings.drives === 'local');
};

const hasSwitch = ({ switches }: InventoryHost, wanted: string): boolean =>
  switches.some(({ name }) => name.toLowerCase() === wanted.toLowerCase());

/** The volumes and virtual switches of a machine that are there on a host, but without a working link. */
const ofLinks = ({ volumes, switches }: InventoryMachine): Bar[] => [
  ...volumes.map((name): Bar => ({
    cause: { topic: 'no-path', volume: labelOf(name) },
    excludes: (host) =>
      host?.paths.some((it) => it.working === 0 && it.dead > 0 && nameKey(it.volume) === nameKey(name)) ??
      false,
  })),
  ...switches.map((name): Bar => ({
    cause: { topic: 'no-uplink', network: labelOf(name) },
    excludes: (host) =>
      host?.switches.some((it) => it.uplinks === 0 && nameKey(it.name) === nameKey(name)) ?? false,
  })),
];

/** A list that lacks the machine's own host or switch is not to be trusted. */
export const barsOf = (given: InventoryMachine, home: InventoryHost | undefined, context: Context): Bar[] => {
  const isOther = (host: InventoryHost | null) => home !== undefined && host !== home;
  const ofVolumes = given.volumes.flatMap((name): Bar[] => {
    const [volume, hosts] = [labelOf(name), context.volumes.get(name)?.hosts ?? []];
    if (isLocal(name, context)) return [{ cause: { topic: 'local-disk', volume }, excludes: isOther }];
    if (context.volumes.get(name)?.accessible === false && given.power !== 'off')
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
  // VMware finds a network by its port group, whatever the switch is called, and an ISO file hinders only vMotion.
  if (home?.platform !== 'hyper-v') return [...ofVolumes, ...ofLinks(given)];
  const ofSwitches = given.switches
    .filter((name) => hasSwitch(home, name))
    .map((name): Bar => ({
      cause: { topic: 'no-switch', network: labelOf(name) },
      excludes: (host) => host !== null && host.switches.length > 0 && !hasSwitch(host, name),
    }));
  const ofIso: Bar[] = given.hasLocalIso ? [{ cause: { topic: 'local-iso' }, excludes: isOther }] : [];
  return [...ofVolumes, ...ofLinks(given), ...ofSwitches, ...ofIso];
};
