/** What a report asks for once the repairs are done. */
import type { World } from '../../engine/kernel/world.ts';
import { namesOf, sentences } from '../../domain/diagnosis/wording.ts';
import { wordsIn } from '../../engine/answers/diagnosis/words.ts';
import { allFacts } from '../../engine/kernel/history.ts';
import type { RecoveryPlan } from '../../domain/outages/recovery-plan.ts';
import type { FaultKind } from '../../domain/faults.ts';
import { faultOf, causesClause } from '../../domain/outages/outage-cause.ts';
import { causeOf } from '../../domain/outages/causes.ts';
import { nameIn } from '../../engine/checks/names.ts';
import { isAwayFromHome } from '../../domain/replication/replication.ts';
import { titleIn } from '../../engine/answers/titles.ts';
import { warningsIn } from '../../engine/answers/diagnosis/warnings/warnings.ts';
import { openOutages } from '../../engine/business/incidents.ts';
import { rootOf } from '../../engine/answers/incident-list.ts';

/** The end of these faults does not end their cause. */
const UNEXPLAINED: ReadonlySet<unknown> = new Set<FaultKind>([
  'blueScreen',
  'guestBugcheck',
  'clusterServiceKill',
  'appCrash',
  'guestHang',
  'sitePowerLoss',
  'arrayDown',
  'siteLoss',
  'lunLost',
  'lunFill',
  'dcDown',
  'partition',
  'hostStorageLoss',
  'networkDown',
  'siteLinkLoss',
]);

const investigations = (world: World): string => {
  const active = new Set(Object.values(world.faults).map(({ because }) => because));
  const harmful = new Set(
    [...world.outages.past, ...openOutages(world)].map((it) => rootOf(world.history, it)),
  );
  const unexplained = allFacts(world.history).filter(
    (it) => UNEXPLAINED.has(faultOf(it)) && (!active.has(it.id) || harmful.has(it.id)),
  );
  const texts = Array.from(
    Map.groupBy(unexplained, (it) => causeOf([it], nameIn(world))!.one[1]).values(),
    (own) =>
      causesClause(
        own.map((it) => [it]),
        own[0].ids.lun ? titleIn(world) : nameIn(world),
      ),
  );
  const cuts = Map.groupBy(
    allFacts(world.history).filter((it) => faultOf(it) === 'nodePowerLoss'),
    ({ ids }) => ids.host!,
  );
  for (const [host, { length }] of cuts)
    if (length > 1)
      texts.push(`${nameIn(world)(host)} lost power ${length > 2 ? `${length} times` : 'twice'}`);
  const once = [...cuts.values()].filter(({ length }) => length === 1).flat();
  if (once.length > 0)
    texts.unshift(
      `${namesOf(
        once.map(({ ids }) => ids.host!),
        wordsIn(world),
      )} lost power`,
    );
  if (texts.length === 0) return '';
  return texts.length > 2
    ? 'Find the causes of the failures in the timeline.'
    : `Find out why ${texts.join(', and why ')}.`;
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

/** During a larger outage that needs help, they would distract from it. */
export const followUpsIn = (world: World, plan: RecoveryPlan | null): string =>
  sentences(
    !(plan?.steps.length && plan.back.length > 2) && investigations(world),
    !plan && awayText(world),
    !plan && lateText(world),
  );
