/** The events that Why? lists for an outage, in order: until the virtual machine failed or stopped, and from then on. */
import type { Fact } from '../../domain/facts.ts';
import type { FactId } from '../../domain/ids.ts';
import type { ExplainedOutage } from '../../domain/records/outages.ts';

type Told = {
  outage: ExplainedOutage;
  causes: readonly Fact[];
  recovery: readonly Fact[];
  related?: readonly Fact[];
  unrelated?: readonly FactId[];
};

/** The change of owner only repeats the takeover before it. */
const isRepeated = ({ kind, ids }: Fact, before?: Fact): boolean =>
  kind === 'groupOwnerChanged' &&
  before?.kind === 'groupTakenOver' &&
  before.ids.group === ids.group &&
  before.ids.node === ids.node;

/** A node that starts its own group again takes it from nobody, and the next row names the node. */
const staysWithOwner = ({ kind, data }: Fact): boolean =>
  kind === 'groupTakenOver' && String(data?.from).startsWith(',');

/** A hang ends when the guest is turned off, which would read as its recovery. */
const endsByItself = ({ kind, cause }: Fact, rows: readonly Fact[]): boolean =>
  kind === 'faultHealed' && rows.some((it) => it.id === cause && it.kind === 'guestSilent');

export const whyStory = ({ outage, causes, recovery, related = [], unrelated = [] }: Told) => {
  const { from, because, circumstances, setbacks = [], origin = [] } = outage;
  // The way back can begin with an older event, such as the stop of a service that restarts.
  const back = recovery.filter(({ at }) => at >= from);
  // A cluster that stopped with the virtual machine is no cause of its own.
  const beside = circumstances.filter(({ id, kind }) => kind !== 'clusterDown' || id > because);
  const all = [...origin, ...causes, ...beside, ...setbacks, ...related, ...back];
  const rows = [...new Map(all.map((fact) => [fact.id, fact])).values()]
    .filter(({ id }) => !unrelated.includes(id))
    .sort((a, b) => a.id - b.id)
    .filter(
      (fact, i, sorted) =>
        !isRepeated(fact, sorted[i - 1]) && !staysWithOwner(fact) && !endsByItself(fact, sorted),
    );
  // The way back can also begin in the instant of the failure, such as with a missed heartbeat.
  const begun = new Set(back.filter(({ at }) => at === causes.at(-1)?.at).map(({ id }) => id));
  const isNext = ({ id }: Fact) => id > because || begun.has(id);
  return { down: rows.filter((fact) => !isNext(fact)), next: rows.filter(isNext) };
};
