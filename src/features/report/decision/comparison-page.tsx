/** The table of Cost, and what it rests on. Without a recommendation, this is the whole paper. */
import { useAnswer } from '../../../client/use-current.ts';
import type { Designs } from '../../../client/use-designs.ts';
import { sentences } from '../../../domain/diagnosis/wording.ts';
import { amountText } from '../../../domain/money/amount-text.ts';
import { FIGURE_NAMES, FIGURES } from '../../../domain/money/figures.ts';
import type { FigureName, Money } from '../../../domain/money/money.ts';
import { hasNextDayRepair } from '../../../domain/money/plan.ts';
import { assumedIn, conditionsOf } from '../../../domain/targets/assumed.ts';
import { targetText, timeText } from '../../../domain/targets/cell-text.ts';
import type { Recommendation } from '../../../domain/targets/recommend.ts';
import { alsoTested } from '../../../domain/targets/remaining.ts';
import { replacingText } from '../../../domain/targets/replacing.ts';
import { easingText, verdictOf, type Verdict } from '../../../domain/targets/text.ts';
import { trialText } from '../../../domain/weak-points/weak-point-text.ts';
import { DesignTable } from '../../../widgets/design-table/design-table.tsx';
import { Clusters, MOST_CLUSTERS } from './clusters.tsx';
import { Page } from './page.tsx';

type ComparisonProps = { decision: Recommendation; money: Money; designs: Designs };

const CELLS =
  'Each cell has the longest downtime of any machine, in the worst single failure. “Loses” means saved work.';

const headOf = (decision: Recommendation): Verdict => {
  if (decision.recommended) return { headline: 'The designs that we compared', detail: CELLS };
  if (decision.targets) {
    const { headline, detail } = verdictOf(decision);
    return { headline, detail: sentences(detail, easingText(decision)) };
  }
  return {
    headline: 'No design is recommended without targets.',
    detail: `Set them in Plan, Cost, to get a decision to sign. ${CELLS}`,
  };
};

const TIMES: Partial<Record<FigureName, string>> = {
  serverStopsMinutes: 'repairing a host, including the wait for support',
  switchFailsMinutes: 'replacing a switch',
  networkPathMinutes: 'replacing a port or cable',
  arrayFailsMinutes: 'repairing an array, which keeps its data',
  controllerFailsMinutes: 'replacing a controller',
  localDisksMinutes: 'replacing and restoring local disks',
  siteDestroyedMinutes: 'rebuilding a site',
  restartMinutes: 'restarting a host after updates',
  standbyMinutes: 'trying to revive a host without a cluster, before failing over to its copy',
  siteDecisionMinutes: 'deciding on a failover that is not automatic, day or night',
};

/** Lets the reader check the largest amount of the paper. */
const exampleText = ({ recommended, columns }: Recommendation): string => {
  const long = [recommended, ...columns]
    .map((one) => one?.cells.site)
    .find((cell) => cell?.assumed.includes('siteDestroyedMinutes'));
  return long?.downtimeMs
    ? `, so an outage of ${timeText(long.downtimeMs)} counts as ${Number(long.workingHours.toFixed(1))} working hours`
    : '';
};

/** The basis of the largest line of most bills. */
const upkeepText = (money: Money, { currency }: Recommendation): string =>
  `An administrator costs ${amountText(money.administrator, currency)} a year and runs ${money.serversPerAdministrator} servers or ${money.vmsPerAdministrator} machines. A second site costs ${amountText(money.sitePerYear, currency)} a year.`;

const sumsText = (money: Money, year: number | undefined): string =>
  sentences(
    `Yearly support is ${hasNextDayRepair(money) ? 'up to ' : ''}${money.supportPercent}\u00a0% of the new price of all hosts, servers, storage and ports in use.`,
    year !== 2008 &&
      'Standard licenses count each core once for every two machines. Every Hyper-V design is priced with System Center.',
    'Totals use unrounded amounts.',
  );

function Assumptions({ decision, money, designs }: ComparisonProps) {
  const { workingHour = 0, hourFrom = 'assumed', targetsAssumed } = designs;
  const year = useAnswer('enteredMoney').data?.basis.priceYear;
  const used = assumedIn(decision.columns);
  const times = FIGURE_NAMES.filter((name) => used.includes(name)).map(
    (name) => `${targetText(money[name])} for ${TIMES[name] ?? FIGURES[name].label}`,
  );
  return (
    <section className="decision-assumed">
      <h4>Assumptions</h4>
      <p>
        <b>Times</b> are simulated. Those marked ~ include one of these:
      </p>
      <ul>
        {times.map((text) => (
          <li key={text}>{text}</li>
        ))}
      </ul>
      <p hidden={workingHour === 0}>
        <b>A working hour</b> without any machine costs {amountText(workingHour, decision.currency)} (
        {hourFrom === 'assumed' ? 'assumed' : 'our figure'}). An outage begins on a Tuesday morning. Nights,
        weekends and machines that return sooner cost less{exampleText(decision)}. Neither this amount nor any
        failure rate affects the choice.
      </p>
      <p>
        <b>Prices</b>{' '}
        {sentences(
          money.quote > 0
            ? `of hardware and licenses are scaled to our quote of ${amountText(money.quote, decision.currency)} for “${decision.yours.name}”.`
            : `are estimates${year ? ` for ${year}` : ''}, unless we entered our own.`,
          decision.alreadyOwned
            ? 'Hardware that we own costs only its upkeep, and must last the term.'
            : `Every design is bought new, even “${decision.yours.name}”.`,
          upkeepText(money, decision),
          // The paper of an import itemizes these.
          !decision.yours.design.clusters && sumsText(money, year),
        )}
      </p>
      {conditionsOf(decision, targetsAssumed).map((text) => (
        <p key={text}>{text}</p>
      ))}
    </section>
  );
}

export function ComparisonPage(props: ComparisonProps) {
  const { decision } = props;
  const source = decision.recommended?.design.source;
  const replacing = decision.recommended && replacingText(decision.recommended, decision);
  const others = decision.recommended ? alsoTested(decision.recommended, decision) : [];
  return (
    <Page title="Comparison" {...headOf(decision)}>
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- on a phone, the keyboard must be able to scroll it */}
      <div className="decision-designs" role="group" aria-label="Table of the designs" tabIndex={0}>
        <DesignTable decision={decision} />
      </div>
      {source?.kind === 'fixed' && (
        <p>
          <b>The fixes:</b> the recommended design was tested with {trialText(source.trial)}.
          {decision.yours.design.shape.sites > 1 &&
            source.trial.changes.some(({ kind }) => kind === 'secondSwitch') &&
            ' Each site on that network gets its own second switch.'}
        </p>
      )}
      {replacing && (
        <p>
          <b>Our hosts:</b> {replacing}
        </p>
      )}
      {!decision.recommended && (
        <Clusters
          decision={decision}
          column={decision.closest ?? decision.yours}
          most={MOST_CLUSTERS}
          title={(decision.closest ?? decision.yours).name}
        />
      )}
      {others.length > 0 && (
        <p>
          <b>Also tested:</b> {others.join(' ')}
        </p>
      )}
      <Assumptions {...props} />
    </Page>
  );
}
