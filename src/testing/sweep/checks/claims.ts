/**
 * Checks the claims (virtual machines and blocker) of the headline and the rows of What is wrong against the records.
 * Each promise is simulated on a copy.
 */
import { type BlockedClaim, explainMachines } from '../../../simulation/domain/diagnosis/machine-text.ts';
import type { VmId } from '../../../simulation/domain/ids.ts';
import { isNeverStarted, isServing } from '../../../simulation/domain/machines/vm-status.ts';
import { offerText } from '../../../simulation/domain/forecasts/offers.ts';
import type { Host } from '../../../simulation/domain/records/hardware.ts';
import type { Vm } from '../../../simulation/domain/records/virtual-machines.ts';
import { HOUR } from '../../../simulation/domain/units.ts';
import { answer } from '../../../simulation/engine/answers/queries.ts';
import type { Engine } from '../../../simulation/engine/engine.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import type { Dice } from '../../../simulation/engine/testing/dice.ts';
import { downIn, claimsOf } from '../../../console/view-models/outages/down.ts';
import { downtimeIn } from '../../../console/view-models/outages/machine-outages.ts';
import { verdictOf } from '../../../console/view-models/testing/answered.ts';
import { consoleOf } from '../../../console/view-models/testing/datacenter.ts';
import { differs, withoutChance } from './forecasts.ts';
import { textContextOf } from '../../../console/view-models/text-context.ts';
import { skipped } from '../counts.ts';
import { brokenPromises } from './promises.ts';
import type { Blocker } from '../../../simulation/domain/diagnosis.ts';
import { findsOf, says } from '../phrases.ts';
import { isEncrypted } from '../../../simulation/domain/machines/encryption.ts';

/** `counted` lists the virtual machines of the preceding sentence, to which "They" and "The virtual machines" refer. */
type StatedClaim = { text: string; claim: BlockedClaim; counted: readonly VmId[] };

const overviewOf = (engine: Engine) => {
  const lab = consoleOf(engine);
  return lab.atOnce(() => {
    const [headline, rows, state] = [lab.headline(), lab.troubles(), lab.state()];
    const down = downIn(state).map(({ id }) => id);
    const said: StatedClaim[] = [
      ...(headline.claim
        ? [{ text: headline.detail, claim: headline.claim, counted: headline.claim.vms }]
        : []),
      ...rows.flatMap(({ text, reason = '', claim }) =>
        claim ? { text: `${reason} (${text})`, claim, counted: claim.vms } : [],
      ),
    ];
    return { headline, rows, said, down, downtime: downtimeIn(state) };
  });
};
type Overview = ReturnType<typeof overviewOf>;

const isCritical = ({ phase }: Vm): boolean => phase.kind === 'paused' && Boolean(phase.withoutStorage);

/** Whether a virtual machine is in the state that its blocker implies. */
const fits = (blocker: Blocker, { phase, group, note }: Vm, { groups }: World): boolean => {
  switch (blocker.kind) {
    case 'unmonitored':
      return Boolean(group && groups[group].unmonitored) && blocker.isPaused === (phase.kind === 'paused');
    case 'lunFull':
      return phase.kind === 'paused';
    case 'guestHung':
      return (
        phase.kind === 'running' && phase.guest.kind === 'hung' && (blocker.isClustered || group === null)
      );
    case 'applicationStopped':
      return phase.kind === 'running';
    case 'encrypted':
      return isEncrypted({ note });
    case 'notClustered':
      return group === null;
    case 'idle':
      return blocker.why === 'paused'
        ? phase.kind === 'paused'
        : blocker.why !== 'notClustered' || group === null;
    case 'stopped':
      return blocker.state === 'being created' || blocker.state === phase.kind;
    default:
      return true;
  }
};

const ofMachines = ({ text, claim, counted }: StatedClaim, world: World): string[] => {
  const { vms, paused = vms, blocker } = claim;
  const isTrue = vms.every((id) => !isServing(world.vms[id]) && fits(blocker, world.vms[id], world));
  const isPause = blocker.kind === 'obstacle' && (blocker.isPaused ?? blocker.offAt !== undefined);
  return [
    ...(isTrue ? [] : [`state of a machine: ${blocker.kind}: ${text}`]),
    ...(isPause
      ? differs(
          `paused machines: ${text}`,
          paused.toSorted(),
          vms.filter((id) => isCritical(world.vms[id])).toSorted(),
        )
      : []),
    ...(says('the machines above', text)
      ? differs(`a part as the whole: ${text}`, counted.toSorted(), vms.toSorted())
      : []),
  ];
};

const OF_HOSTS: Record<string, (host: Host, node: World['nodes'][string] | undefined) => boolean> = {
  Isolated: (_, node) => Boolean(node?.isolation) && !node?.quarantine,
  Quarantined: (_, node) => Boolean(node?.quarantine),
  paused: (_, node) => node?.paused === true,
  'no power': ({ power }) => power.kind === 'off',
  'shut down': ({ power }) => power.kind === 'off',
};

/** The quoted error of a failed job describes the past. */
const ofHosts = (text: string, { hosts, nodes }: World): string[] =>
  findsOf('state of hosts', text.replaceAll(/the error "[^"]*"/g, '')).flatMap(([all, names, state]) =>
    Object.values(hosts)
      .filter((host) => names.split(/,? /).includes(host.name))
      .flatMap((host) =>
        OF_HOSTS[state](host, host.node ? nodes[host.node] : undefined) ? [] : `state of a host: ${all}`,
      ),
  );

/** Rows of What is wrong that differ only in their subjects must be merged. */
const ofRows = (overview: Overview): string[] => {
  const rows = overview.rows.filter(({ isRecovering }) => !isRecovering);
  const texts = rows.flatMap(({ claim, name, text, reason, remedy }) =>
    claim && reason && claim.vms.length > 1
      ? [text, reason.replaceAll(name, 'they'), remedy?.name].join(' ')
      : [],
  );
  const all = [...texts, ...rows.map(({ name, text, reason = '' }) => `${name} ${text} ${reason}`)];
  return all.flatMap((text, i) => (all.indexOf(text) < i ? `one reason in two rows: ${text}` : []));
};

/** A witness disk that no host can reach must be listed only once. */
const ofWitness = ({ rows }: Overview, { luns }: World): string[] =>
  Object.values(luns).flatMap(({ id, witness, lost, cluster }) => {
    const isTwice = rows.some(({ on }) => on === id) && rows.some((row) => row.id === `${cluster}/witness`);
    return witness && lost && isTwice ? `one fault in two rows: ${id}` : [];
  });

/** A successful move must not be announced while other virtual machines are unavailable. */
const ofGoodNews = ({ headline: { sentence, detail } }: Overview, { vms }: World): string[] =>
  says('a move went well', detail) && Object.values(vms).some((vm) => !isServing(vm) && !isNeverStarted(vm))
    ? [`good news hides downtime: ${sentence}`]
    : [];

/**
 * The shown downtime must be that of the machines that are down. One that was never available has no outage, so no
 * wait.
 */
const ofWait = ({ down, downtime }: Overview, world: World): string[] =>
  down.every((vm) => world.vms[vm].outage === null && world.vms[vm].pastOutages.length === 0) ||
  downtime?.to === null
    ? []
    : [`the wait is not that of the machines that are down: ${down.join(', ')}`];

/**
 * While all virtual machines are unavailable, for whatever reason, the first line must be about them or about work in
 * progress.
 */
const ofLead = ({ headline: { tone, sentence } }: Overview, { vms }: World): string[] => {
  const all = Object.values(vms).filter((vm) => !isNeverStarted(vm));
  const missing = all.filter((vm) => !isServing(vm));
  const isQuiet = tone === 'warning' || tone === 'info' || tone === 'calm';
  const isMentioned =
    says('several machines', sentence) || missing.some(({ name }) => sentence.includes(name));
  return all.length > 2 && missing.length === all.length && isQuiet && !isMentioned
    ? [`the headline leaves out that nothing runs: ${sentence}`]
    : [];
};

/** Planned work must not hide a fault. A site failover responds to one, and has its own headline. */
const ofWork = ({ headline: { tone, sentence, detail }, rows }: Overview, { sites }: World): string[] => {
  const faults = rows.filter(({ remedy }) => remedy?.name === 'healFault');
  const isMentioned = rows.some(({ name, text, gist = text }) =>
    `${sentence} ${detail}`.includes(`${name} ${gist}`),
  );
  const isFailingOver = Object.values(sites).some(({ failover }) => failover?.endedAt === null);
  return tone === 'busy' && faults.length > 0 && !isMentioned && !isFailingOver
    ? [`planned work hides a fault: ${sentence}`]
    : [];
};

/** Only a regroup checks quorum. */
const ofRegroup = ({ headline: { detail } }: Overview, { components }: World): string[] =>
  says('a regroup', detail) && Object.values(components).every(({ phase }) => phase.kind !== 'regrouping')
    ? [`quorum is not being checked: ${detail}`]
    : [];

const ofJobs = ({ rows }: Overview, { jobs, hosts, now }: World): string[] => {
  const last = Object.values(jobs).at(-1);
  const isMentioned = rows.some(({ on }) => on === last?.id || on === last?.host);
  // A node that is already empty needs no evacuation.
  if (last?.kind === 'evacuateNode' && !hosts[last.host!]?.vms.length)
    return rows.some(({ on }) => on === last.id) ? [`a settled job is told: ${last.kind}`] : [];
  return last?.state === 'failed' && now - last.endedAt! < HOUR && !isMentioned
    ? [`a failed job is not told: ${last.kind}`]
    : [];
};

export const untrueClaims = (engine: Engine): string[] => {
  const { world } = engine;
  const overview = overviewOf(engine);
  const { headline, rows, said } = overview;
  return [
    ...said.flatMap((one) => ofMachines(one, world)),
    ...[
      headline.sentence,
      headline.detail,
      ...rows.map(({ name, text, reason }) => `${name} ${text}. ${reason}`),
    ].flatMap((text) => ofHosts(text, world)),
    ...ofRows(overview),
    ...ofWitness(overview, world),
    ...ofGoodNews(overview, world),
    ...ofWait(overview, world),
    ...ofLead(overview, world),
    ...ofWork(overview, world),
    ...ofRegroup(overview, world),
    ...ofJobs(overview, world),
  ];
};

/** The headline and the rows merge entries of the diagnosis, so a promise must hold for every merged entry. */
export const untrueHeadlinePromises = (engine: Engine): string[] => {
  const state = consoleOf(engine).state();
  const claims = claimsOf(state.diagnosis.machines, state);
  return brokenPromises(
    engine,
    claims.map((claim) => explainMachines(claim, state.diagnosis, textContextOf(state))),
  );
};

/** Checks the drain dialog: its refusal, and whether the node stays paused. */
export const untrueDrain = (given: Engine, dice: Dice): string[] => {
  const engine = withoutChance(given);
  const { world } = engine;
  const nodes = Object.values(world.nodes);
  if (nodes.length === 0) return skipped('no cluster');
  const { id, host } = dice.pick(nodes);
  const isRefused = verdictOf(engine, offerText('evacuateNode', host)).reason !== undefined;
  const { staysPaused } = answer(engine, 'departures', { host, machines: 'move' })!;
  const reply = engine.order('evacuateNode', { host });
  if (isRefused || !reply.ok) return differs('drain dialog: the refusal', isRefused, !reply.ok);
  const job = () => world.jobs[reply.value.job];
  for (const until = world.now + 4 * HOUR; job().endedAt === null && (engine.nextAt() ?? Infinity) <= until;)
    engine.runUntil(engine.nextAt()!);
  return staysPaused ? differs('drain dialog: the pause', true, world.nodes[id]?.paused) : [];
};
