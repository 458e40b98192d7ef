/** LUNs that hosts cannot use, where something runs from them or should. */
import type { AnyId } from '../domain/ids.ts';
import { listed } from '../domain/text/listed.ts';
import type { Lun } from '../domain/records/hardware.ts';
import { arrayFailure } from '../store/array-health.ts';
import type { DatacenterState, Tables } from '../store/datacenter-store.ts';
import { lunRowsIn } from '../store/lun-rows.ts';
import { spaceEffect } from './storage-effects.ts';
import type { Trouble } from './trouble.ts';

type Told = Pick<Trouble, 'severity' | 'text'>;

const serious = (text: string): Told => ({ severity: 'serious', text });
const warning = (text: string): Told => ({ severity: 'warning', text });

const textOf = (lun: Lun, tables: Tables): Told => {
  const { frozen, mountedOn, access, stolen, space } = lun;
  const { hosts } = tables;
  const name = (id: Lun['mountedOn']): string => (id && hosts.get(id)?.name) ?? 'its host';
  if (frozen)
    return frozen.removed
      ? serious(`was disconnected from ${name(mountedOn)}: no path came back in time`)
      : serious(
          `cannot be reached from ${name(mountedOn)}: its virtual machines are waiting for their disks`,
        );
  if (lun.maintenance === 'on')
    return warning('is in maintenance mode: no virtual machine can use the volume');
  const hit = access.filter(({ how }) => how !== 'direct');
  if (hit.some(({ how }) => how !== 'redirected'))
    return serious(`cannot be reached from ${name(hit[0].host)}`);
  if (hit.length > 0) return warning(`can be reached from ${name(hit[0].host)} only over the network`);
  if (lun.lost || arrayFailure(tables.arrays.get(lun.array)!)) return serious('cannot be reached');
  if (stolen) return serious('was reserved by a host outside the cluster');
  return space === 'enough' ? warning('is failing over to another path') : spaceEffect(lun, tables);
};

/** Virtual machines whose Dynamic Memory waits for space. A fault that filled the LUN does not say this. */
export const memoryTroubles = (state: DatacenterState): Trouble[] =>
  lunRowsIn(state).flatMap(({ id, name, access }): Trouble[] => {
    // Such a LUN is low on space, so the thousands that are in order need no look.
    const waiting = access === '' ? [] : (state.tables.luns.get(id)?.memoryWaits ?? []);
    if (waiting.length === 0) return [];
    const names = listed(waiting.map((vm) => state.tables.vms.get(vm)?.name ?? vm));
    const text = `cannot get more memory until space is freed on ${name}`;
    return [{ id: `memory ${id}`, on: waiting[0], name: names, since: null, remedy: null, ...warning(text) }];
  });

export const lunTroubles = (state: DatacenterState, explained: ReadonlySet<AnyId>): Trouble[] => {
  const { tables } = state;
  const isStorageDown = [...tables.networks.values()].some(
    ({ down, purpose }) => down && purpose === 'storage',
  );
  return lunRowsIn(state).flatMap(({ id, name, access, accessSince, vms, witness }): Trouble[] => {
    const lun = tables.luns.get(id);
    if (!lun || access === '' || (vms.length === 0 && !witness)) return [];
    const hit = lun.access.flatMap(({ how, host }) => (how === 'direct' ? [] : [host]));
    // A backup redirects on purpose.
    if (
      lun.backedUp &&
      lun.frozen === null &&
      lun.space === 'enough' &&
      hit.length > 0 &&
      lun.access.every(({ how }) => how === 'direct' || how === 'redirected')
    )
      return [];
    const reasons = [id, lun.array, lun.cluster, lun.mountedOn, lun.reservedBy, ...hit];
    if (isStorageDown || reasons.some((one) => one !== null && explained.has(one))) return [];
    return [{ id, on: id, name, since: accessSince, remedy: null, ...textOf(lun, tables) }];
  });
};
