/** The comparison table of Cost, and its assumptions. Without a recommendation, this page is the whole paper. */
import type {
  CompanySettings,
  FigureName,
  Money,
} from '../../../../simulation/domain/business-figures/money.ts';
import { useContext } from 'react';
import { useAnswer } from '../../../../console/api-hooks/use-current.ts';
import type { Designs } from '../use-designs.ts';
import { sentences } from '../../../../simulation/domain/diagnosis/wording.ts';
import { amountText } from '../../../../simulation/domain/business-figures/amount-text.ts';
import { FIGURE_NAMES, figureMs, FIGURES } from '../../../../simulation/domain/business-figures/figures.ts';
import { hourOriginText } from '../../../../simulation/domain/business-figures/hour-text.ts';

import { assumedIn, conditionsOf } from '../../model/assumed.ts';
import { printedMs, targetText, roundedTimeText } from '../../../../simulation/domain/targets/time-text.ts';
import { comparesYours, type Recommendation } from '../../model/recommend.ts';
import { listedColumnIn } from '../../model/cluster-text.ts';
import { pricedConditions, unitsText } from '../../model/conditions.ts';
import { quotedText } from '../../model/quote.ts';
import { alsoTestedLines, needsOnCall } from '../../model/remaining.ts';
import { replacingText, swapsHosts, rebuildsPool } from '../../model/replacing.ts';
import { isStillDue } from '../../model/still-due.ts';
import { easingText, costVerdictOf, type CostVerdict } from '../../model/text.ts';
import { hasNoWayBack } from '../../model/table.ts';
import { upgradeIn } from '../../model/upgrade.ts';
import { DesignTable } from '../design-table/design-table.tsx';
import { Clusters, MAX_CLUSTERS } from './clusters.tsx';
import { PaperPage } from '../../../../console/components/paper/page.tsx';
import { ourName } from '../../model/alternatives.ts';
import { workingHoursIn } from '../../../../simulation/domain/business-figures/cost.ts';
import { HOUR, MINUTE } from '../../../../simulation/domain/units.ts';
import { formatCount, formatPercent, formatQuantity } from '../../../../lib/format/format.ts';
import { OS_NAMES } from '../../../../simulation/domain/versions/cluster-os.ts';
import { SignedTextsContext } from './word-limit.ts';

type ComparisonProps = { decision: Recommendation; money: Money; designs: Designs };

const CELLS =
  'The longest downtime of any machine in the worst single failure, and the saved work that it loses.';

const headOf = (decision: Recommendation): CostVerdict => {
  if (decision.recommended) return { headline: 'The designs that we compared', detail: CELLS };
  if (decision.targets) {
    const { headline, detail } = costVerdictOf(decision);
    return { headline, detail: sentences(detail, easingText(decision)) };
  }
  return {
    headline: 'No design is recommended without targets.',
    detail: `Set them in Plan, Cost, to get a decision to sign. ${CELLS}`,
  };
};

const TIMES: Partial<Record<FigureName, string>> = {
  serverStopsMinutes: 'repairing a host',
  switchFailsMinutes: 'replacing a switch',
  networkPathMinutes: 'replacing a port or cable',
  arrayFailsMinutes: 'repairing an array, which keeps its data',
  controllerFailsMinutes: 'replacing a controller',
  localDisksMinutes: 'replacing local disks, before the restore',
  siteDestroyedMinutes: 'replacing a site, before the restore',
  arrayReplaceHours: 'replacing a pool, before the restore',
  firstRestoreHours: 'assessing the damage, before the restore',
  restartMinutes: 'restarting a host after updates',
  standbyMinutes: 'trying to revive a single host before a failover',
  siteDecisionMinutes: 'deciding on a manual failover, at any hour',
};

/** Returns a worked example, so that the reader can check the paper's largest amount. */
const exampleText = ({ recommended, columns }: Recommendation, company?: CompanySettings): string => {
  const long = [recommended, ...columns]
    .map((one) => one?.cells.site)
    .find((cell) => cell?.assumed.includes('siteDestroyedMinutes') && cell.note === null);
  if (!long?.downtimeMs || hasNoWayBack(long)) return '';
  const working = workingHoursIn(printedMs(long.downtimeMs), company);
  const others = printedMs(long.downtimeMs) / HOUR - working;
  return others > 0 && long.workingHours >= working
    ? `From a Tuesday morning, ${roundedTimeText(long.downtimeMs)} have ${formatCount(working)} working hours, and ${formatCount(others)} hours of nights and weekends at ${formatPercent((long.workingHours - working) / others)} of that rate.`
    : '';
};

function Assumptions({ decision, money, designs }: ComparisonProps) {
  const { workingHour = 0, hourFrom = 'assumed', targetsAssumed } = designs;
  const entered = useAnswer('enteredMoney').data;
  const year = entered?.basis.priceYear;
  const [{ caveats: signedCaveats }] = useContext(SignedTextsContext);
  const used = assumedIn(decision.columns);
  const times = FIGURE_NAMES.filter((name) => used.includes(name)).map(
    (name) => `${targetText(figureMs(money, name) / MINUTE)} for ${TIMES[name] ?? FIGURES[name].label}`,
  );
  return (
    <section className="decision-assumed">
      <h4>Assumptions</h4>
      <p>
        <b>Times</b> are simulated.{' '}
        {times.length > 0 && `Those marked ~ include one of these: ${times.join('; ')}.`}
      </p>
      <p hidden={workingHour === 0}>
        <b>A working hour</b> without any machine costs {amountText(workingHour, decision.currency)} (
        {hourOriginText(workingHour, hourFrom, money)}), and less if some still run.{' '}
        {exampleText(decision, entered)} This does not affect the choice.
      </p>
      <p>
        <b>Prices</b>{' '}
        {sentences(
          money.quote > 0
            ? quotedText(money.quote, decision.recommended, decision)
            : `are estimates${year ? ` for ${year}` : ''}, unless entered.`,
          comparesYours(decision) &&
            (decision.alreadyOwned
              ? 'Owned hardware costs only its upkeep, and must last the term.'
              : `Every design is bought new, even “${ourName(decision.yours, decision)}”.`),
          isStillDue(decision.yours.bill) &&
            'Every design starts after the planned change, and includes its price. The paper of the earlier datacenter has its parts and conditions.',
          decision.alreadyOwned &&
            decision.yours.design.keeps &&
            'The hosts that we retire count as gone in every design.',
          decision.alreadyOwned &&
            !decision.yours.design.clusters &&
            upgradeIn(decision.yours.bill) === 0 &&
            `Assumed as owned, and movable: ${decision.licenses}.`,
        )}
      </p>
      {conditionsOf(decision, targetsAssumed, {
        nameOf: (one) => ourName(one, decision),
        said: signedCaveats,
      }).map((text) => (
        <p key={text}>{text}</p>
      ))}
    </section>
  );
}

/** Describes the recommended equipment. Omitted for an import, whose hosts are on the signed page. */
function Equipment({ decision }: ComparisonProps) {
  const { recommended, demand } = decision;
  const [{ caveats: signedCaveats }] = useContext(SignedTextsContext);
  if (!recommended || recommended.design.clusters) return null;
  const { site, storage } = recommended.cells;
  const {
    design: { equipment, details },
    bill,
  } = recommended;
  return (
    <p>
      <b>The design</b> was tested with {OS_NAMES[decision.os]} on {equipment}. {details} Our running machines
      take {formatCount(demand.ramMB / 1_024)} GB and {formatQuantity(demand.vcpus, 'virtual processor')}, and
      keep {formatQuantity(demand.busy, 'thread')} busy at the peak.
      {bill.perYearToday !== undefined &&
        recommended.design.source.kind === 'new' &&
        ' Switches that become free are used again.'}
      {rebuildsPool(recommended, decision) &&
        ' The present pool is dissolved in a planned outage, and the machines are restored from a fresh backup.'}
      {swapsHosts(recommended) &&
        ' New hosts cost less than ours would with their licenses, memory and support.'}
      {site!.assumed.length === 0 &&
        needsOnCall(storage!) &&
        ' It takes over a lost site automatically, but a lost array needs an administrator.'}{' '}
      {pricedConditions(recommended, decision)
        .filter((it) => !signedCaveats.includes(it))
        .join(' ')}
    </p>
  );
}

export function ComparisonPage(props: ComparisonProps) {
  const { decision } = props;
  const [{ moved }] = useContext(SignedTextsContext);
  const source = decision.recommended?.design.source;
  const replacing = decision.recommended && replacingText(decision.recommended, decision);
  const others = decision.recommended ? alsoTestedLines(decision.recommended, decision) : [];
  return (
    <PaperPage title="Comparison" {...headOf(decision)}>
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- on a phone, the keyboard must be able to scroll it */}
      <div className="decision-designs" role="group" aria-label="Table of the designs" tabIndex={0}>
        <DesignTable decision={decision} nameOf={(one) => ourName(one, decision)} />
      </div>
      {moved.length > 0 && <p>{moved.join(' ')}</p>}
      <Equipment {...props} />
      {decision.recommended && decision.recommended.bill.now > 0 && (
        <p>
          <b>Due now.</b> {unitsText(decision.recommended.bill, decision.currency)}
        </p>
      )}
      {source?.kind === 'fixed' &&
        decision.yours.design.shape.sites > 1 &&
        !source.scenario &&
        source.trial.changes.some(({ kind }) => kind === 'secondSwitch') && (
          <p>Each site on the network gets its own second switch.</p>
        )}
      {replacing && (
        <p>
          <b>Each year today:</b> {replacing}
        </p>
      )}
      {!decision.recommended && (
        <Clusters
          decision={decision}
          column={listedColumnIn(decision)}
          max={MAX_CLUSTERS}
          title={listedColumnIn(decision).name}
        />
      )}
      {others.length > 0 && (
        <p>
          <b>Also tested:</b> {others.join(' ')}
        </p>
      )}
      <Assumptions {...props} />
    </PaperPage>
  );
}
