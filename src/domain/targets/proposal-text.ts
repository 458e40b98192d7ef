/** What the proposal for an import does to the present hosts, and what keeping them would cost. */
import type { Change } from '../runs/changes.ts';
import { sentences } from '../diagnosis/wording.ts';
import { amountText } from '../money/amount-text.ts';
import type { Design } from '../money/designs.ts';
import { listed } from '../text/listed.ts';
import type { Trial } from '../weak-points/analysis.ts';
import { partsOf } from './names.ts';
import { otherPlatform, totalWithout, hostsText } from './platforms.ts';
import { type Column, type Recommendation, bestOf } from './recommend.ts';
import { type Regrouping, type Candidate, regroupingsOf, replacesHosts, isOnNewHosts } from './table.ts';

const hostsOf = ({ pools }: Design) => pools.flatMap(({ hosts }) => hosts);

export const regroupedNames = (
  design: Design,
  owned: Design,
  trials: readonly Trial[],
  steps: readonly Regrouping[],
) => {
  const had = new Map(hostsOf(owned).map(({ name, ramGB }) => [name, ramGB]));
  const kept = hostsOf(design).filter(({ name }) => had.has(name));
  const partners = steps.flatMap(({ hosts, isNew }): Change[] =>
    isNew && hosts.length === 1 ? [{ kind: 'oneMoreNode' }] : [],
  );
  const parts = partsOf([{ repairs: false, changes: partners }, ...trials]);
  if (kept.some(({ name, ramGB }) => ramGB > had.get(name)!)) parts.add('memory');
  parts.delete('shared storage');
  const purchase = listed([...parts, 'drives'], Infinity);
  const keeps =
    kept.length < had.size ? { hosts: kept.length, of: had.size, moved: 0, besideSite: '' } : undefined;
  return {
    name: 'Yours, all clustered',
    phrase: 'your hosts in clusters',
    isPlural: true,
    caption: keeps ? `${keeps.hosts} of ${keeps.of} hosts` : 'Plus clustering',
    purchase,
    additions: purchase,
    keeps,
  };
};

/** The same design with the single hosts as they are. */
const ungrouped = ({ design }: Column, { all }: Recommendation): Column | undefined => {
  const keyOf = ({ source, staysOnVmware }: Candidate) =>
    JSON.stringify([
      staysOnVmware,
      source.kind === 'fixed' ? [...source.trial.changes, ...(source.trial.fixes ?? [])] : [],
    ]);
  return all.find(
    ({ design: it }) =>
      it.source.kind !== 'new' && regroupingsOf(it.source).length === 0 && keyOf(it) === keyOf(design),
  );
};

export const regroupingText = (best: Column, result: Recommendation): string => {
  const steps = regroupingsOf(best.design.source);
  const [formed, moved] = [true, false].map((is) => steps.filter(({ isNew }) => isNew === is));
  const hosts = (some: Regrouping[]) =>
    listed(
      some.flatMap((it) => it.hosts),
      3,
    );
  const saved = best.bill.total - (ungrouped(best, result) ?? best).bill.total;
  return sentences(
    moved.length > 0 &&
      `The machines of ${hosts(moved)} move into ${listed(moved.map(({ cluster }) => cluster))}.`,
    formed.length > 0 &&
      `Local failover for ${hosts(formed)} ${saved > 0 && moved.length === 0 && otherPlatform(best, result) ? `accounts for ${amountText(saved, result.currency)}` : 'is included'}.`,
  );
};

/** Whoever is told to give up hosts asks what keeping them costs: some of them instead of new ones, or else all. */
export const presentHostsText = (best: Column, result: Recommendation): string => {
  const { source, keeps, clusters, rebuilt } = best.design;
  if (!clusters || !result.alreadyOwned || result.yours.design.isProposed) return '';
  const isKept = ({ design }: Column) =>
    replacesHosts(source)
      ? !isOnNewHosts(design)
      : !replacesHosts(design.source) && !design.rebuilt && (rebuilt ?? (keeps && !design.keeps));
  // The best way on the other platform has its own sentence.
  const kept = bestOf(
    result.all.filter((one) => isKept(one) && one.design.staysOnVmware === best.design.staysOnVmware),
  );
  if (!kept || kept.missed.length > 0) return '';

  const what = keeps
    ? `Keeping all ${keeps.of} hosts${keeps.moved > 0 ? ' in this site' : ''}${regroupingsOf(kept.design.source).length > 0 ? ', with failover,' : ''}`
    : rebuilt && kept.design.shape.storage !== 'local' && result.yours.design.hasCluster
      ? 'Keeping our present storage'
      : rebuilt && !kept.design.keeps && rebuilt.kept < rebuilt.of
        ? `Keeping all ${rebuilt.of} hosts`
        : `Using ${hostsText(kept.design)} instead`;
  const deciding = Object.entries({
    'new Windows licenses': 'isWindows',
    'System Center': 'isSystemCenter',
  } as const).flatMap(([name, kind]) => (totalWithout(kind, kept) < totalWithout(kind, best) ? name : []));
  return `${what} costs ${amountText(kept.bill.total - best.bill.total, result.currency)} more${deciding.length > 0 ? `, but less without ${deciding.join(' or ')}` : ''}.`;
};
