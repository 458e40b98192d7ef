/** Helpers that run actions, look up records by name and find events. */
import type { SimEvent, SimEventName } from '../../domain/events.ts';
import type { Fault } from '../../domain/faults.ts';
import type { FaultId, HostId, VmId } from '../../domain/ids.ts';
import type { SimMs } from '../../domain/units.ts';
import type { Args, CommandName } from '../../protocol/commands.ts';
import type { Engine } from '../engine.ts';
import { allEvents } from '../kernel/history.ts';

export const vmNamed = (engine: Engine, name: string): VmId =>
  Object.values(engine.world.vms).find((vm) => vm.name === name)!.id;

export const hostNamed = (engine: Engine, name: string): HostId =>
  Object.values(engine.world.hosts).find((host) => host.name === name)!.id;

/** Runs an action and returns its result. Throws if it is refused. */
export const accepted = <N extends CommandName>(engine: Engine, name: N, args: Args<N>) => {
  const reply = engine.order(name, args);
  if (!reply.ok) throw new Error(`${name} was refused: ${reply.because}`);
  return reply.value;
};

/** Injects a lasting fault and returns its id. Throws if it is refused. */
export const inject = (engine: Engine, fault: Fault): FaultId => {
  const { fault: id } = accepted(engine, 'injectFault', { fault });
  if (id === null) throw new Error(`${fault.kind} is over in an instant`);
  return id;
};

export const kill = (engine: Engine, name: string): { fault: FaultId } => ({
  fault: inject(engine, { kind: 'nodePowerLoss', host: hostNamed(engine, name) }),
});

export const eventsOf = (engine: Engine, kind: SimEventName): SimEvent[] =>
  allEvents(engine.world.history).filter((event) => event.kind === kind);

/** Returns the time of the first event of a kind at or after `from`. Throws if there is none. */
export const firstAt = (engine: Engine, kind: SimEventName, from: SimMs = 0): SimMs => {
  const event = eventsOf(engine, kind).find(({ at }) => at >= from);
  if (!event) throw new Error(`${kind} was never told`);
  return event.at;
};
