/** The virtual machine to which this window is connected. It outlasts a reload, and ends with its datacenter. */
import { createStore, useStore as useZustand } from 'zustand';
import type { VmId } from '../../../simulation/domain/ids.ts';
import type { SimMs } from '../../../simulation/domain/units.ts';
import { useDatacenter, useStore } from '../hooks.tsx';

/** `since`: the simulated time of connecting. `isNew`: the user has just asked for it, so the pane takes the focus. */
export type GuestConnection = { vm: VmId; run: number | undefined; since: SimMs; isNew?: true };

const key = () => `failover-lab connection ${location.pathname}`;

const remembered = (): GuestConnection | null => {
  try {
    return JSON.parse(sessionStorage.getItem(key()) ?? 'null') as GuestConnection | null;
  } catch {
    return null;
  }
};

const connection = createStore(remembered);

const change = (next: GuestConnection | null): void => {
  connection.setState(next && { ...next, isNew: true }, true);
  try {
    sessionStorage.setItem(key(), JSON.stringify(next));
  } catch {
    // Without storage, the connection lasts as long as the page.
  }
};

export const disconnect = (): void => change(null);

/** Returns null in a drill, and while the virtual machine does not exist, as before its creation. */
export const useConnection = (): GuestConnection | null => {
  const it = useZustand(connection);
  return useDatacenter(({ datacenter, tables, isRedacted }) =>
    it && it.run === datacenter?.run && tables.vms.has(it.vm) && !isRedacted ? it : null,
  );
};

export const useConnect = (): ((vm: VmId) => void) => {
  const store = useStore();
  return (vm) => {
    const { datacenter, at } = store.getState();
    change({ vm, run: datacenter?.run, since: at });
  };
};
