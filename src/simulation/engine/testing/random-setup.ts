/** Random actions that set up bare hosts and blank disks. */
import type { ActionArgs } from '../../domain/actions.ts';
import type { SetupJob } from '../../domain/actions/setup.ts';
import { DISK_STEPS } from '../../domain/hosts/bare.ts';
import type { Engine } from '../engine.ts';
import type { Dice } from './dice.ts';

type ActionGenerators = {
  [N in SetupJob]: (engine: Engine, dice: Dice) => { name: N; args: ActionArgs[N] } | null;
};

const onHost = ({ world }: Engine, dice: Dice) => ({ host: dice.pick(Object.values(world.hosts)).id });
const mostly = (dice: Dice): boolean => dice.roll() < 0.7;

export const SETUP_GENERATORS: ActionGenerators = {
  installFeatures: (engine, dice) => ({
    name: 'installFeatures',
    args: { ...onHost(engine, dice), clustering: mostly(dice), multipath: mostly(dice) },
  }),
  createVirtualSwitch: (engine, dice) => ({
    name: 'createVirtualSwitch',
    args: { ...onHost(engine, dice), name: mostly(dice) ? null : 'Guests' },
  }),
  startIscsiService: (engine, dice) => ({ name: 'startIscsiService', args: onHost(engine, dice) }),
  claimIscsiDisks: (engine, dice) => ({ name: 'claimIscsiDisks', args: onHost(engine, dice) }),
  connectIscsi: (engine, dice) => {
    const network = dice.pick([null, null, ...Object.values(engine.world.networks).map(({ id }) => id)]);
    return {
      name: 'connectIscsi',
      args: { ...onHost(engine, dice), network, multipath: mostly(dice), persistent: mostly(dice) },
    };
  },
  prepareDisk: ({ world }, dice) => {
    const luns = Object.values(world.luns);
    if (luns.length === 0) return null;
    const stage = mostly(dice) ? 'formatted' : dice.pick(DISK_STEPS);
    return {
      name: 'prepareDisk',
      args: { lun: dice.pick(luns).id, stage, letter: mostly(dice) ? null : 'Q' },
    };
  },
};

export const SETUP_NAMES = Object.keys(SETUP_GENERATORS) as SetupJob[];
