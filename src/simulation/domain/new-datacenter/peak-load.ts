/** The load of the form's virtual machines at their busiest, and the storage and link that carry it. */
import { addLoad, loadMomentsOf, NO_LOAD, workingLoad, type Load } from '../load/utilization.ts';
import { DRIVE_RATES } from '../pools/layouts.ts';
import { payloadMBs, writesMBs } from '../array-replication/backlog.ts';
import { DEFAULT_SITE } from '../sites/new-site.ts';
import type { ScenarioVm } from '../scenario.ts';
import { planned } from './machines.ts';
import type { PoolValues } from './pool.ts';
import { STORAGE, type FormValues, type StorageKind } from './values.ts';

/** Offices are busiest on a Monday morning at the end of a month. */
const BUSIEST = loadMomentsOf({ startsAt: '2008-06-30T10:30:00', seed: '', timing: { jitter: false } })(0);

/** Our assumption for an array or link: waiting times grow quickly above this, and the load varies by a tenth. */
export const MAX_USE = 0.6;

/** The limit of a datacenter file. */
const MAX_DISKS = 960;

export const peakLoadOf = (machines: readonly Pick<ScenarioVm, 'app' | 'vcpus' | 'ramMB' | 'load'>[]): Load =>
  machines
    .map(({ app, vcpus, ramMB, load = null }) =>
      workingLoad({ id: 'vm:1', app, vcpus, ramMB, load, surge: null }, BUSIEST),
    )
    .reduce(addLoad, NO_LOAD);

const neededIops = (values: FormValues): number => peakLoadOf(planned(values)).iops / MAX_USE;

export const poolCarries = (values: FormValues, { media, drives }: PoolValues): boolean =>
  DRIVE_RATES[media].iops * drives * values.hosts >= neededIops(values);

/** The kind of array of the design. With a pool, only a replica site has one, whose Fibre Channel needs no networks. */
export const arrayKindOf = ({ pool, storage }: FormValues): StorageKind =>
  pool ? 'flashFibreChannel' : storage;

/** Returns how many arrays and gigabit links carry the load. One of each is left out, as in a form without them. */
export const carriersFor = (values: FormValues): Pick<FormValues, 'arrayUnits' | 'linkGbits'> => {
  const iops = values.bare ? 0 : neededIops(values);
  const several = (needed: number) => (needed > 1 ? Math.ceil(needed) : undefined);
  return {
    arrayUnits: several(iops / STORAGE[arrayKindOf(values)].array.iops),
    linkGbits:
      values.secondSite === 'none' ? undefined : several(writesMBs(iops) / payloadMBs(DEFAULT_SITE.mbits)),
  };
};

/** Several arrays work as one, as in a group of iSCSI arrays. */
export const inUnits = (array: (typeof STORAGE)[StorageKind]['array'], units: number | undefined) => {
  if (units === undefined) return array;
  return {
    name: array.name,
    model: `${units} x ${array.model}`,
    disks: Math.min(MAX_DISKS, units * array.disks),
    writeMBs: units * array.writeMBs,
    readMBs: units * array.readMBs,
    iops: units * array.iops,
  };
};

export const sizedArrayOf = (values: FormValues) =>
  inUnits(STORAGE[arrayKindOf(values)].array, values.arrayUnits);
