import { expect, it } from 'vitest';
import { mismatchInAction } from './shape-check.ts';

const vm = 'vm:1';
const forecast = { ms: 1, leastMs: 1, mostMs: 2 };

it.each<[string, string, unknown, string]>([
  ['a name that no action has', 'constructor', {}, '.name'],
  ['no arguments', 'startVm', null, '.args'],
  ['an id of another kind', 'startVm', { vm: 'host:1' }, '.args.vm'],
  ['a missing field', 'installFeatures', { host: 'host:1', clustering: true }, '.args.multipath'],
  ['a missing field that would be null', 'moveGroup', { group: 'group:1' }, '.args.to'],
  ['null for an optional flag', 'resumeNode', { host: 'host:1', failback: null }, '.args.failback'],
  ['a number that is text', 'expandDisk', { vm, disk: 'Data', sizeMB: '64' }, '.args.sizeMB'],
  ['an unknown choice', 'convertDisk', { vm, disk: 'Data', type: 'thin' }, '.args.type'],
  ['a wrong entry of a list', 'addService', { name: 'Web', vms: [vm, 2] }, '.args.vms[1]'],
  ['a wrong part of a group', 'configureVm', { vm, dvd: { iso: 1, source: 'host' } }, '.args.dvd.iso'],
  ['half a forecast', 'quickMigrate', { vm, to: 'host:1', forecast: { ms: 1 } }, '.args.forecast.leastMs'],
  ['an unknown fault', 'injectFault', { fault: { kind: 'toString' } }, '.args.fault.kind'],
  ['a fault on nothing', 'injectFault', { fault: { kind: 'nodePowerLoss' } }, '.args.fault.host'],
])('given a saved action with %s, when it is checked, then the place is named', (_, name, args, place) => {
  expect(mismatchInAction({ name, args })).toBe(place);
});

it.each<[string, string, unknown]>([
  ['a forecast', 'quickMigrate', { vm, to: 'host:1', forecast }],
  ['a size that the engine will refuse', 'expandDisk', { vm, disk: 'Data', sizeMB: -1 }],
  ['no start, as a recovery plan gives it', 'failOverVm', { vm, point: 0 }],
  ['the choice of an earlier version', 'evacuateNode', { host: 'host:1', byFreeMemory: true }],
])('given a saved action with %s, when it is checked, then it fits', (_, name, args) => {
  expect(mismatchInAction({ name, args })).toBeNull();
});
