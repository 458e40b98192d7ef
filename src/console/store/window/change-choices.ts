/** Keeps the choices for a cluster's update and upgrade, so that the dialog, the change plan and the job all have the same. */
import { useEffect, useState } from 'react';
import { DEFAULT_UPDATE, type UpdateSettings } from '../../../simulation/domain/hosts/updates.ts';
import type { UpgradeChoice } from '../../../simulation/domain/hosts/upgrades.ts';
import type { ClusterId } from '../../../simulation/domain/ids.ts';
import { INSTALL_MINUTES } from '../../../simulation/domain/versions/rolling-upgrade.ts';
import type { DatacenterStore } from '../datacenter-store.ts';
import { useDatacenter, useStoreToSubscribe } from '../hooks.tsx';

type ChangeChoices = UpdateSettings & Omit<UpgradeChoice, 'cluster'>;

const DEFAULTS: ChangeChoices = { ...DEFAULT_UPDATE, installMinutes: INSTALL_MINUTES.defaultValue };

/** By run and cluster, so that another datacenter begins with the defaults. */
type Kept = Record<string, ChangeChoices | undefined>;

const kept = new WeakMap<DatacenterStore, Kept>();

/** `first` takes precedence over the kept choices when the caller mounts. */
export const useChangeChoices = (cluster: ClusterId | undefined, first?: Partial<ChangeChoices>) => {
  const store = useStoreToSubscribe();
  const key = `${useDatacenter(({ datacenter }) => datacenter?.run)} ${cluster}`;
  const [all, setAll] = useState((): Kept => ({
    ...kept.get(store),
    [key]: { ...DEFAULTS, ...kept.get(store)?.[key], ...first },
  }));
  useEffect(() => void kept.set(store, all), [store, all]);
  const choices = all[key] ?? DEFAULTS;
  const choose = (change: Partial<ChangeChoices>) => setAll({ ...all, [key]: { ...choices, ...change } });
  return [choices, choose] as const;
};
