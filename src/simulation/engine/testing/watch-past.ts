/** Tracks each virtual machine's events since it last ran, as evidence for the oracle's exceptions. */
import type { SimEvent, SimEventName } from '../../domain/events.ts';
import type { World } from '../kernel/world.ts';

/** The events that the oracle's exceptions look for. */
const EXCUSING_EVENTS: ReadonlySet<SimEventName> = new Set<SimEventName>([
  'groupTakenOver',
  'groupStranded',
  'groupFailingOver',
  'vmStartFailed',
  'vmTooMany',
  'vmLeftOff',
  'groupPreempted',
  'groupKeptOffline',
  'vmIsoMissing',
  'vmRestoreFailed',
  'vmStateUnfit',
  'vmStateNotReserved',
]);

const NOTHING: ReadonlySet<SimEventName> = new Set();

type Vm = World['vms'][string];

const concerns = ({ group, id }: Vm, { ids }: SimEvent): boolean =>
  ids.vm === undefined ? ids.group === group : ids.vm === id;

/** Whether the machine runs on its group's owner. A copy left running on an isolated node does not count. */
const runsForItsGroup = (world: World, { group, lastHost }: Vm): boolean => {
  const owner = group === null ? null : world.groups[group]!.owner;
  return group === null || (owner !== null && world.nodes[owner]!.host === lastHost);
};

export const watchPast = () => {
  const pasts = new Map<string, Set<SimEventName>>();
  const past = (vm: string): ReadonlySet<SimEventName> => pasts.get(vm) ?? NOTHING;
  return {
    past,
    told: (world: World, events: readonly SimEvent[]): void => {
      for (const event of events) {
        const runs = event.kind === 'vmStarted' || event.kind === 'vmRestored';
        if (runs && runsForItsGroup(world, world.vms[event.ids.vm!]!)) pasts.delete(event.ids.vm!);
        // The machine never stopped, and its group has returned to its node.
        if (event.kind === 'groupOnline')
          for (const vm of Object.values(world.vms))
            if (vm.group === event.ids.group && vm.phase.kind === 'running') pasts.delete(vm.id);
        if (!EXCUSING_EVENTS.has(event.kind)) continue;
        for (const vm of Object.values(world.vms))
          if (concerns(vm, event)) pasts.set(vm.id, new Set([...past(vm.id), event.kind]));
      }
    },
  };
};
