/**
 * Answers a learner's request for evidence (a ping, a query of a management controller, or a phone call) from the
 * datacenter's real state.
 */
import { takesPower } from '../../simulation/domain/faults/power.ts';
import { guestAnswers, hostAnswers, isLineCut, type PingOrigin } from '../../simulation/domain/hosts/ping.ts';
import type { Inquiry, ShownEvidence } from '../../simulation/domain/exercise/evidence.ts';
import type { Seat } from '../../simulation/domain/exercise/seat.ts';
import { isServing } from '../../simulation/domain/machines/vm-status.ts';
import type { Host } from '../../simulation/domain/records/hardware.ts';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import { listed } from '../../simulation/domain/text/listed.ts';
import { named } from '../../simulation/engine/checks/names.ts';
import type { World } from '../../simulation/engine/kernel/world.ts';
import { formatQuantity } from '../../lib/format/format.ts';

export type EvidenceAnswer = NonNullable<ShownEvidence['answer']>;

/**
 * The names of the hosts where the learner sits (`here`, the drill's seat) and of all others (`there`). A host that the
 * learner adds is on neither side.
 */
export type Sides = { here: readonly string[]; there: readonly string[] };

/** `news`: the text that the drill's author adds to a call. */
type RequestContext = { sides?: Sides | undefined; news?: string | undefined };

export const seatSidesOf = ({ hosts }: Scenario, seat: Seat): Sides => ({
  here: seat.hosts,
  there: hosts.map(({ name }) => name).filter((name) => !seat.hosts.includes(name)),
});

const hostsNamed = (world: World, names: readonly string[] = []): Host[] =>
  Object.values(world.hosts).filter(({ name }) => names.includes(name));

const originIn = (world: World, sides: Sides | undefined): PingOrigin => ({
  from: hostsNamed(world, sides?.here).at(0) ?? null,
  links: Object.values(world.siteLinks),
});

/** Whether any host on the other side answers a ping from the learner's side. */
export const hasContact = (world: World, sides: Sides): boolean =>
  hostsNamed(world, sides.there).some((host) => hostAnswers(originIn(world, sides), host));

const hasPower = ({ faults }: World, { id, site }: Host): boolean =>
  !Object.values(faults).some(({ fault }) => takesPower(fault, id, site));

const ping = (world: World, origin: PingOrigin, name: string): EvidenceAnswer => {
  const [host, vm] = [named(world, 'hosts', name), named(world, 'vms', name)];
  const responds = host
    ? hostAnswers(origin, world.hosts[host.id])
    : Boolean(vm && guestAnswers(origin, world.vms[vm.id], (id) => world.hosts[id]));
  return { responds, text: responds ? `${name} replies.` : `No reply from ${name}.` };
};

const POWER = {
  on: 'is on, and Windows is running',
  booting: 'is starting',
  off: 'has power, but is turned off',
};

/**
 * Queries a host's management controller. It has its own network, but depends on its host's power and on the link
 * between two sites.
 */
const controller = (world: World, origin: PingOrigin, name: string): EvidenceAnswer => {
  const found = named(world, 'hosts', name);
  const host = found && world.hosts[found.id];
  return host && hasPower(world, host) && !isLineCut(origin, host.site)
    ? { responds: true, text: `${name} ${POWER[host.power.kind]}.` }
    : { responds: false, text: `No answer. Either ${name} has no power, or its controller is out of reach.` };
};

const call = (world: World, { sides, news }: RequestContext): EvidenceAnswer => {
  const hosts = hostsNamed(world, sides?.there);
  const states = Map.groupBy(hosts, (host) =>
    host.power.kind !== 'off' ? 'running' : hasPower(world, host) ? 'turned off' : 'without power',
  );
  const serving = hosts.flatMap(({ vms }) => vms).filter((id) => isServing(world.vms[id])).length;
  const sentences = [...states].map(
    ([state, some]) =>
      `${listed(some.map(({ name }) => name))} ${some.length === 1 ? 'is' : 'are'} ${state}.`,
  );
  if (serving > 0)
    sentences.push(`Users there are working with ${formatQuantity(serving, 'virtual machine')}.`);
  return { responds: true, text: [...sentences, news ?? ''].join(' ').trim() };
};

export const answerTo = (
  world: World,
  { evidence, of = '' }: Inquiry,
  requestContext: RequestContext,
): EvidenceAnswer =>
  evidence === 'call'
    ? call(world, requestContext)
    : { ping, controller }[evidence](world, originIn(world, requestContext.sides), of);
