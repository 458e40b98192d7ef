/** Volumes that every node of a cluster has mounted at once, and how each of them reaches its files. */
import type { HostId, LunId } from '../../domain/ids.ts';
import type { VolumeAccess } from '../../domain/records/hardware.ts';
import type { FlowKind } from '../../domain/records/virtual-machines.ts';
import type { Ctx, ReadWorld } from '../kernel/context.ts';
import { rerouteFlow, stallFlow } from '../kernel/flows.ts';
import { transferPath } from './links.ts';
import { isStalled } from './lun-access.ts';
import { recheckMoves } from './moves.ts';

type LunAsRead = ReadWorld['luns'][string];

export const isShared = ({ kind }: LunAsRead): boolean => kind !== 'plain';

export const accessOf = (lun: LunAsRead, host: HostId): Readonly<VolumeAccess> | null =>
  lun.access.find((access) => access.host === host) ?? null;

/** Sets a host's access to a shared volume, and reroutes or stalls its flows. Null unmounts it there. */
export const setAccess = (ctx: Ctx, id: LunId, host: HostId, access: VolumeAccess | null): void => {
  const lun = ctx.edit('luns', id);
  const others = lun.access.filter((other) => other.host !== host);
  lun.access = access === null ? others : [...others, access];
  for (const key in ctx.world.flows) {
    const flow = ctx.world.flows[key];
    const direction = DIRECTIONS[flow.kind];
    if (flow.host !== host || flow.lun !== id || direction === null) continue;
    if (direction !== 'both') rerouteFlow(ctx, flow.id, transferPath(ctx.world, host, lun, direction));
    stallFlow(ctx, flow.id, isStalled(ctx.world, host, lun), access?.because ?? ctx.cause);
  }
  recheckMoves(ctx, access?.because ?? ctx.cause);
};

/** The direction of each kind of flow relative to its LUN, if any. A boot is counted in I/Os, not in bytes. */
const DIRECTIONS: Record<FlowKind, 'write' | 'read' | 'both' | null> = {
  save: 'write',
  restore: 'read',
  checkpoint: 'write',
  merge: 'write',
  convert: 'write',
  expand: 'write',
  // A copy is not rerouted here, because it has two ends.
  deploy: 'both',
  store: 'both',
  setup: 'both',
  create: 'write',
  bootDisk: 'both',
  bootCpu: null,
  live: null,
  move: null,
  backup: null,
};

/** Returns whether a virtual machine on a host is waiting for its shared volumes or has lost them. */
export const volumeObstacle = (
  world: ReadWorld,
  { luns }: ReadWorld['vms'][string],
  host: HostId,
): 'waiting' | 'lost' | null => {
  let worst: 'waiting' | null = null;
  for (const id of luns) {
    const lun = world.luns[id];
    if (!isShared(lun)) continue;
    const how = accessOf(lun, host)?.how ?? 'lost';
    if (how === 'lost') return 'lost';
    if (how === 'waiting') worst = 'waiting';
  }
  return worst;
};
