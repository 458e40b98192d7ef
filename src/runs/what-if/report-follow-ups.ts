/** What a report asks for once the repairs are done. */
import type { World } from '../../engine/kernel/world.ts';
import { sentences } from '../../domain/diagnosis/wording.ts';
import { allFacts } from '../../engine/kernel/history.ts';
import type { RecoveryPlan } from '../../domain/outages/recovery-plan.ts';
import type { FaultKind } from '../../domain/faults.ts';
import { faultOf, FAULTS_OF_VOTES } from '../../domain/outages/outage-cause.ts';
import { causeOf } from '../../domain/outages/causes.ts';
import { nameIn } from '../../engine/checks/names.ts';
import { isAwayFromHome } from '../../domain/replication/replication.ts';
import { titleIn } from '../../engine/answers/titles.ts';
import { warningsIn } from '../../engine/answers/diagnosis/warnings/warnings.ts';
import { openOutages } from '../../engine/business/incidents.ts';
import { rootOf } from '../../engine/answers/incident-list.ts';
import { listed } from '../../domain/text/listed.ts';
import { networkPhrase, linkPhrase } from '../../domain/clusters/network-phrase.ts';
import type { Fact } from '../../domain/facts.ts';

/** A part that has worn out is replaced, and needs no inquiry unless it did harm. */
const WEAR: ReadonlySet<unknown> = new Set<FaultKind>(['driveFailure', 'nicFailure', 'controllerFailover']);

const MOST_PARTS = 4;

const partOf = (world: World, fault: Fact): string => {
  const [{ vm, host, network, siteLink, lun }, kind, nameOf] = [fault.ids, faultOf(fault)!, nameIn(world)];
  if (kind === 'sitePowerLoss') return 'the datacenter power';
  if (FAULTS_OF_VOTES[kind] === 'witness' || world.luns[lun!]?.witness) return 'the witness';
  if (kind === 'networkDown') return networkPhrase(nameOf(network!));
  if (siteLink) return linkPhrase(nameOf(siteLink));
  const id = vm ?? host ?? fault.ids.server ?? lun ?? fault.ids.array ?? fault.ids.site ?? fault.ids.cluster;
  return id ? nameOf(id) : String(fault.data!.subject);
};

/** The end of a fault does not end its cause. Those that took down the most machines come first. */
const investigations = (world: World): string => {
  const byRoot = Map.groupBy([...world.outages.past, ...openOutages(world)], (it) =>
    rootOf(world.history, it),
  );
  const harmOf = ({ id }: Fact) => byRoot.get(id)?.length ?? 0;
  const faults = allFacts(world.history)
    .filter((it) => faultOf(it) && (!WEAR.has(faultOf(it)) || harmOf(it) > 0))
    .sort((a, b) => harmOf(b) - harmOf(a));
  if (faults.length === 0) return '';
  const texts = new Set(faults.map((it) => causeOf([it], it.ids.lun ? titleIn(world) : nameIn(world))!.text));
  if (texts.size === 1)
    return `Find out why ${[...texts][0]}${faults.length > 2 ? ` ${faults.length} times` : faults.length > 1 ? ' twice' : ''}.`;
  const parts = [...new Set(faults.map((it) => partOf(world, it)))];
  return parts.length > 1
    ? `Investigate what happened to ${listed(parts, MOST_PARTS)}.`
    : `Find the causes of ${faults.length > 2 ? `all ${faults.length}` : 'both'} faults of ${parts[0]}.`;
};

const awayText = ({ arrays, sites }: World): string => {
  const away = Object.values(arrays).find(
    ({ replication, site }) => replication && isAwayFromHome(replication, sites[site!]?.failover),
  );
  return away
    ? `The machines stay in ${sites[away.site!].name} until a planned failback, which needs downtime.`
    : '';
};

/** The Overview still warns of them, which would contradict a report with nothing to repair. */
const lateText = (world: World): string => {
  const all = warningsIn(world).filter((it) => it.kind === 'replica');
  return all.length > 0 && all.every((it) => it.why === 'missed')
    ? 'Replication is running again; its health warning will end automatically.'
    : '';
};

export const followUpsIn = (world: World, plan: RecoveryPlan | null): string =>
  sentences(investigations(world), !plan && awayText(world), !plan && lateText(world));
