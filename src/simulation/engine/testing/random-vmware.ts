/** ESX hosts beside the cluster of a random datacenter, and random actions on them. */
import type { VmwareJob } from '../../domain/actions/vmware.ts';
import type { Scenario } from '../../domain/scenario.ts';
import { ESX_VERSIONS } from '../../domain/vmware/esx.ts';
import type { Args } from '../../protocol/commands.ts';
import type { Engine } from '../engine.ts';
import type { Dice } from './dice.ts';

/** Adds one to three hosts with two virtual machines each, sometimes with too little memory to restart them all. */
export const addEsxHosts = (scenario: Scenario, dice: Dice): void => {
  const { hosts, vms, arrays } = scenario;
  const { nics, fabric, cpu, model, install } = hosts[0]!;
  const count = 1 + dice.below(3);
  const cluster = count > 1 ? 'ESXCLUSTER' : null;
  const settings = {
    version: dice.pick(ESX_VERSIONS),
    virtualCenter: 'VC',
    cluster,
    ha: count > 1 && dice.roll() < 0.85,
  };
  const ramMB = dice.pick([7_168, 32_768]);
  arrays[0]!.luns.push({ name: 'Datastore', sizeMB: 204_800, letter: null, kind: 'vmfs' });
  for (let i = 1; i <= count; i += 1) {
    const name = `ESX${i}`;
    // Keep the key order that the file parser produces.
    const { ha, ...rest } = settings;
    const esx = { ...rest, credentials: dice.roll() < 0.8, ha };
    hosts.push({
      name,
      model,
      install,
      ramMB,
      logicalCpus: 8,
      cpu,
      fabric,
      nics: nics.map((nic) => ({ ...nic })),
      power: 'on',
      esx,
    });
    for (const letter of 'AB')
      vms.push({
        name: `${name}${letter}`,
        guest: 'windows-2003-r2',
        app: dice.pick(['none', 'web-aspnet'] as const),
        ramMB: dice.pick([1_024, 2_048]),
        usedMB: null,
        vcpus: 1,
        diskMB: 4_096,
        luns: ['Datastore'],
        on: name,
        state: dice.pick(['running', 'running', 'running', 'off', 'saved'] as const),
        offlineAction: dice.pick(['save', 'shutDown', 'turnOff'] as const),
        integrationServices: dice.roll() < 0.8,
        highlyAvailable: dice.roll() < 0.85,
        startsWithHost: dice.roll() < 0.3,
        preferredOwners: [],
        possibleOwners: [],
        antiAffinity: [],
        autoStart: true,
        persistent: true,
        failoverThreshold: null,
        failoverPeriodMs: 21_600_000,
      });
  }
};

/** Picks an id, usually among the sensible candidates; null if there is none. */
const mostly = <T extends { id: string }>(
  dice: Dice,
  table: Record<string, T>,
  makesSense: (it: T) => boolean,
) => {
  const all = Object.values(table);
  const some = dice.roll() < 0.9 ? all.filter(makesSense) : all;
  return some.length === 0 ? null : (dice.pick(some).id as T['id']);
};

export const VMWARE_GENERATORS: {
  [N in VmwareJob]: (engine: Engine, dice: Dice) => { name: N; args: Args<N> } | null;
} = {
  addVirtualCenter: (_, dice) => ({
    name: 'addVirtualCenter',
    args: {
      name: dice.pick(['VC', 'VC01']),
      version: dice.pick(ESX_VERSIONS),
      hosts: 1 + dice.below(2),
      vms: dice.below(4),
    },
  }),
  enterCredentials: ({ world }, dice) => {
    const host = mostly(dice, world.hosts, ({ esx }) => esx?.credentials === false);
    return host && { name: 'enterCredentials', args: { host } };
  },
  vmotion: ({ world }, dice) => {
    const vm = mostly(dice, world.vms, ({ esx, phase }) => esx !== null && phase.kind === 'running');
    const to =
      vm && mostly(dice, world.hosts, ({ id, esx }) => esx !== null && id !== world.vms[vm]!.lastHost);
    return vm && to && { name: 'vmotion', args: { vm, to } };
  },
  convertVm: ({ world }, dice) => {
    const vm = mostly(dice, world.vms, ({ esx, phase }) => esx !== null && phase.kind === 'off');
    const to = dice.roll() < 0.5 ? null : mostly(dice, world.hosts, ({ esx }) => esx === null);
    return vm && { name: 'convertVm', args: { vm, to, lun: null, start: dice.roll() < 0.7 } };
  },
};
