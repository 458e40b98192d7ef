/** What each event of a report did. It stands beside its event, where no reader can take it for the effect of another. */
import { chainOf, factOf, allFacts } from '../../engine/kernel/history.ts';
import type { SideEffects } from './report-side-effects.ts';
import type { FactId } from '../../domain/ids.ts';
import { sentences } from '../../domain/diagnosis/wording.ts';
import { formatCount, formatDuration } from '../../format/format.ts';
import { faultOf, WITNESS_LOSSES, FAULTS_OF_VOTES } from '../../domain/outages/outage-cause.ts';
import type { Fact } from '../../domain/facts.ts';
import type { Counted } from './report-harms.ts';
import { nameIn } from '../../engine/checks/names.ts';
import type { World } from '../../engine/kernel/world.ts';
import { wonAlone } from './report-reason.ts';
import type { Tangle } from '../../domain/outages/report.ts';
import { type SimMs, MINUTE, SECOND } from '../../domain/units.ts';
import { eventOf } from './report-tangles.ts';
import { rejoinOf, witnessBackAt, isWitnessBack } from '../../engine/answers/comebacks.ts';
import { hasTurned, originsIn } from '../../engine/answers/outage-origin.ts';
import type { FaultKind } from '../../domain/faults.ts';

type Sources = { world: World; facts: readonly Fact[]; sideEffects: SideEffects; tangles: readonly Tangle[] };

const downtimeText = (world: World, own: readonly Counted[]): string => {
  const vms = new Set(own.map(({ vm }) => vm));
  const who = vms.size === 1 ? nameIn(world)(own[0].vm) : `${formatCount(vms.size)} machines`;
  if (own.every(({ planned }) => planned))
    return `That ${own.every(({ to }) => to === null) ? 'stopped' : 'interrupted'} ${who}.`;
  return `That ${own.every(({ because }) => factOf(world.history, because)?.kind === 'vmWithoutLink') ? 'cut off' : 'took down'} ${who}.`;
};

/** In a tangle, only the count at a time is certain: the most that were down before the next cause, if that is more than before. */
const peakText = (event: Fact, { causes }: Tangle, outages: readonly Counted[]): string => {
  const until = Math.min(
    event.at + (event.kind === 'ordered' ? 5 * MINUTE : 0.75 * MINUTE),
    causes.find(({ at }) => at > event.at)?.at ?? Infinity,
  );
  const countAt = (at: SimMs) =>
    outages.filter(({ from, to }) => from <= at && at + SECOND < (to ?? Infinity)).length;
  // The effect of a cause just before may only now be showing.
  if (causes.some(({ at }) => at < event.at && event.at - at < MINUTE) && countAt(event.at - 1) === 0)
    return '';
  // Planned work stops its machines one by one, while others come back.
  if (event.kind === 'ordered' && countAt(event.at - 1) > 1) return '';
  const starts = new Set(outages.flatMap(({ from }) => (event.at <= from && from < until ? from : [])));
  const most = Math.max(0, ...Array.from(starts, countAt));
  const before = countAt(event.at - 1);
  if (most <= Math.max(1, before)) return '';
  const who = `${formatCount(most)} machines`;
  if (before === 0 && event.kind === 'ordered') return `That interrupted ${who}.`;
  const ms = Math.min(...[...starts].filter((at) => countAt(at) === most)) - event.at;
  if (ms >= SECOND) return `After ${formatDuration(ms)}, ${who} were down${before > 0 ? ' in all' : ''}.`;
  return before > 0 ? `With that, ${who} were down in all.` : `That took down ${who}.`;
};

/** A witness also goes with its network or its site. */
const tookWitness = ({ world, facts }: Sources, event: Fact): boolean =>
  ['networkDown', 'siteLoss'].includes(faultOf(event) ?? '') &&
  facts.some(({ id, kind }) => WITNESS_LOSSES.has(kind) && chainOf(world.history, id).at(0)?.id === event.id);

/** Why a host that has lost all storage paths kept its machines running. */
const isRedirected = ({ world: { history } }: Sources, event: Fact): boolean =>
  faultOf(event) === 'hostStorageLoss' &&
  allFacts(history).some(
    ({ id, kind }) =>
      (kind === 'volumeRedirected' || kind === 'volumeBlocksRedirected') &&
      chainOf(history, id).at(0)?.id === event.id,
  );

/** It is drawn as a failure of its service, even if its node was stopped as planned. */
const guestFailoverText = (world: World, own: readonly Counted[]): string => {
  const hit = world.outages.others?.find(
    ({ of, from, planned }) =>
      !planned && own.some((it) => it.planned && it.from === from && world.vms[it.vm]?.guestCluster === of),
  );
  return hit ? `The guest cluster ${nameIn(world)(hit.of)} lost its active node.` : '';
};

const rejoinText = ({ world, facts }: Sources, event: Fact): string => {
  if (faultOf(event) !== 'clusterServiceKill') return '';
  const joined = rejoinOf(world, event, facts);
  return joined ? `The node rejoined after ${formatDuration(joined.at - event.at)}.` : '';
};

/** Machines that were only cut off lose their memory through a later fault. */
const crashText = ({ world: { history } }: Sources, event: Fact, outages: readonly Counted[]): string => {
  const running = outages.filter(
    ({ from, to, because, memory }) =>
      memory === 'lost' &&
      from < event.at &&
      event.at < (to ?? Infinity) &&
      ['vmWithoutLink', 'vmPausedCritical', 'vmPausedWithoutStorage'].includes(
        factOf(history, because)?.kind ?? '',
      ),
  );
  if (running.length === 0) return '';
  const crashed = new Set(
    allFacts(history).flatMap(({ id, kind, ids }) =>
      ['vmDied', 'vmVolumeLost', 'vmTurnedOff', 'vmTerminated'].includes(kind) &&
      chainOf(history, id).at(0)?.id === event.id
        ? ids.vm
        : [],
    ),
  );
  const { length } = running.filter(({ vm }) => crashed.has(vm));
  return length > 0
    ? `That ${faultOf(event) ? 'crashed' : 'turned off'} ${length > 2 && length === outages.length ? 'all' : `${formatCount(length)} of`} the unavailable machines, which lost unsaved work.`
    : '';
};

const witnessText = ({ world, facts }: Sources, event: Fact): string => {
  const next =
    event.kind === 'faultHealed' &&
    FAULTS_OF_VOTES[event.data!.kind as FaultKind] === 'witness' &&
    facts.find(
      (it) =>
        it.id > event.id && (isWitnessBack(it) || it.kind === 'clusterDown' || it.kind === 'clusterFormed'),
    );
  if (
    next &&
    next.kind === 'clusterDown' &&
    WITNESS_LOSSES.has(
      facts.findLast((it) => it.id < event.id && (isWitnessBack(it) || WITNESS_LOSSES.has(it.kind)))?.kind ??
        'ordered',
    )
  )
    return 'It stayed offline, without its vote.';
  const ms = (witnessBackAt(world, event, facts) ?? event.at) - event.at;
  if (ms === Infinity) return 'It has not come back online.';
  return ms < MINUTE ? '' : `It stayed offline for another ${formatDuration(ms)}.`;
};

/** Returns a function that tells what the events of one mark did. `explained`: why the outages of some events took so long. */
export const notesIn = (
  sources: Sources,
  outages: readonly Counted[],
  explained: ReadonlyMap<FactId, string>,
) => {
  const { world, sideEffects } = sources;
  const byRoot = Map.groupBy(outages, (it) => eventOf(world, it));
  const failures = outages.filter(({ planned }) => !planned);
  // A count for such an action would leave out the machines that a fault caught on their way.
  const originOf = originsIn(world);
  const spoiled = new Set(
    failures.flatMap((it) => (hasTurned(world, it) ? (originOf(it).at(0)?.id ?? []) : [])),
  );
  return (events: readonly Fact[]): string => {
    const own = events.flatMap(({ id }) => byRoot.get(id) ?? []);
    // The headline has the only outage, and the event of a machine has named that one.
    const isNews = byRoot.size > 1 && own.some(({ vm }) => events.every(({ ids }) => ids.vm !== vm));
    const [event] = events;
    const tangle = sources.tangles.find(
      (it) => it.parts.length === 0 && events.some(({ id }) => it.events.includes(id)),
    );
    const downtime = tangle
      ? !event.ids.vm &&
        !((event.ids.array ?? event.ids.lun) && explained.has(event.id)) &&
        (peakText(event, tangle, outages) ||
          ((faultOf(event) ? own.length === 1 : own.length > 0 && !spoiled.has(event.id)) &&
            downtimeText(world, own)))
      : isNews &&
        !spoiled.has(event.id) &&
        (own.length > 1 && own.some(({ from }) => from < event.at)
          ? `With that, ${formatCount(new Set([...own, ...outages.filter(({ from, to }) => from < event.at && event.at < (to ?? Infinity))].map(({ vm }) => vm)).size)} machines were down in all.`
          : downtimeText(world, own));
    return sentences(
      downtime,
      events.map(({ id }) => explained.get(id)).find(Boolean) ??
        (byRoot.size > 1 && !explained.has(event.id) && wonAlone(sources, own.at(0))),
      ...(events.length > 1
        ? []
        : [
            own.length === 0 && crashText(sources, event, failures),
            guestFailoverText(world, own),
            tookWitness(sources, event) &&
              (event.ids.network
                ? `That ${own.length > 0 ? 'also ' : ''}cut off the witness.`
                : 'The witness went offline.'),
            sideEffects.noteOn(
              event,
              failures,
              Boolean(tangle) && own.length === 0 && !downtime && !explained.has(event.id),
            ),
            own.length === 0 &&
              isRedirected(sources, event) &&
              'The disk I/O of the host then went through another node.',
            rejoinText(sources, event),
            witnessText(sources, event),
          ]),
    );
  };
};
