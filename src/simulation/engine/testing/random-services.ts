/** Random changes of services. */
import type { ServiceAction } from '../../domain/actions/business.ts';
import type { VmId } from '../../domain/ids.ts';
import type { Args } from '../../protocol/commands.ts';
import type { Engine } from '../engine.ts';
import { presentServices } from '../business/services/defined.ts';
import type { Dice } from './dice.ts';

const someService = ({ world }: Engine, dice: Dice): string =>
  dice.pick([...presentServices(world).map(({ name }) => name), 'Payroll']);

const settings = (engine: Engine, dice: Dice) => ({
  vms: [dice.pick(Object.keys(engine.world.vms)) ?? 'vm:1'] as VmId[],
  needs: [{ service: someService(engine, dice), holdsMs: dice.pick([0, 30_000]), recoversMs: 60_000 }],
});

export const SERVICE_GENERATORS: {
  [N in ServiceAction]: (engine: Engine, dice: Dice) => { name: N; args: Args<N> };
} = {
  addService: (engine, dice) => ({
    name: 'addService',
    args: {
      name: dice.pick(['Payroll', 'Archive']),
      ...settings(engine, dice),
      ...dice.pick([{}, { needs: [] }]),
    },
  }),
  changeService: (engine, dice) => ({
    name: 'changeService',
    args: { service: someService(engine, dice), ...dice.pick([{ users: 7 }, settings(engine, dice)]) },
  }),
  removeService: (engine, dice) => ({ name: 'removeService', args: { service: someService(engine, dice) } }),
};
