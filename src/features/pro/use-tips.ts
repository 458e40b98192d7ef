/** The PRO tips of the datacenter, kept up to date without asking for each frame. */
import { useEffect, useState } from 'react';
import { useAsked } from '../../client/queries.ts';
import type { ProTip } from '../../domain/load/pro.ts';
import { MINUTE } from '../../domain/units.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { useStore } from '../../store/hooks.tsx';

/** Finding tips reads every virtual machine, so a large datacenter is asked less often. */
const pauseMs = ({ tables }: DatacenterState): number => Math.max(500, tables.vms.size / 2);

/** Changes with each sample, and with whatever can end a condition between two samples. */
const circumstances = ({ at, versions }: DatacenterState): string =>
  [Math.floor(at / MINUTE), versions.faults, versions.jobs, versions.hosts].join();

export const useTips = (): readonly ProTip[] => {
  const store = useStore();
  const [fresh, setFresh] = useState(() => circumstances(store.getState()));
  useEffect(() => {
    const timer = setInterval(() => setFresh(circumstances(store.getState())), pauseMs(store.getState()));
    return () => clearInterval(timer);
  }, [store, fresh]);
  return useAsked('proTips', { fresh }).data?.items ?? [];
};
