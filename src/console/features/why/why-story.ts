/** Orders the events that the Why pane lists for an outage, and splits them where the virtual machine failed or stopped. */
import type { SimEvent } from '../../../simulation/domain/events.ts';
import type { SimEventId } from '../../../simulation/domain/ids.ts';
import type { ExplainedOutage } from '../../../simulation/domain/records/outages.ts';

type WhyStoryInput = {
  outage: ExplainedOutage;
  causes: readonly SimEvent[];
  recovery: readonly SimEvent[];
  related?: readonly SimEvent[];
  unrelated?: readonly SimEventId[];
};

/** Whether a change of owner only repeats the takeover before it. */
const isRepeated = ({ kind, ids }: SimEvent, before?: SimEvent): boolean =>
  kind === 'groupOwnerChanged' &&
  before?.kind === 'groupTakenOver' &&
  before.ids.group === ids.group &&
  before.ids.node === ids.node;

/** Whether a node restarts its own group. That is no real takeover, and the next row names the node. */
const staysWithOwner = ({ kind, data }: SimEvent): boolean =>
  kind === 'groupTakenOver' && String(data?.from).startsWith(',');

/** Whether a hang ends only because the guest is turned off, which would read as a recovery. */
const endsHangByTurnOff = ({ kind, cause }: SimEvent, rows: readonly SimEvent[]): boolean =>
  kind === 'faultHealed' && rows.some((it) => it.id === cause && it.kind === 'guestSilent');

export const whyStory = ({ outage, causes, recovery, related = [], unrelated = [] }: WhyStoryInput) => {
  const { from, because, circumstances, origin = [] } = outage;
  // Drops earlier events. The recovery can begin with one, such as the stop of a service that restarts.
  const back = recovery.filter(({ at }) => at >= from);
  // A cluster that stopped together with the virtual machine is not a separate cause.
  const beside = circumstances.filter(({ id, kind }) => kind !== 'clusterDown' || id > because);
  const all = [...origin, ...causes, ...beside, ...related, ...back];
  const rows = [...new Map(all.map((event) => [event.id, event])).values()]
    .filter(({ id }) => !unrelated.includes(id))
    .sort((a, b) => a.id - b.id)
    .filter(
      (event, i, sorted) =>
        !isRepeated(event, sorted[i - 1]) && !staysWithOwner(event) && !endsHangByTurnOff(event, sorted),
    );
  // The recovery can also begin at the instant of the failure, such as with a missed heartbeat.
  const begun = new Set(back.filter(({ at }) => at === causes.at(-1)?.at).map(({ id }) => id));
  const isNext = ({ id }: SimEvent) => id > because || begun.has(id);
  return { down: rows.filter((event) => !isNext(event)), next: rows.filter(isNext) };
};
