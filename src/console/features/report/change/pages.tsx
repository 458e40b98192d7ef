/** The two pages of a change plan: the first for those who approve it, the second for those who do the work. */
import { durationOf } from '../../../../simulation/domain/hosts/job-figures.ts';
import { closingStages, openingStage } from '../../../../simulation/domain/hosts/rolling-stages.ts';
import { OS_YEARS } from '../../../../simulation/domain/versions/cluster-os.ts';
import { formatQuantity } from '../../../../lib/format/format.ts';
import { Icon } from '../../../ui/controls/icons.tsx';
import { PaperPage } from '../../../components/paper/page.tsx';
import { PaperFigures, Table } from '../../../components/paper/table.tsx';
import type { ChangePlan } from './plan.ts';
import {
  courseIn,
  elapsedText,
  figuresOf,
  planHeadlineOf,
  isUpgrade,
  leadOf,
  manualChecksOf,
  noticesOf,
  pointsOfNoReturn,
  RISK_LABELS,
  planRisksOf,
  roughTime,
  planStagesOf,
  stageText,
  wayBackOf,
} from './text.ts';
import { Timeline } from './timeline.tsx';
import { turnsIn } from './turns.ts';
import '../../../components/paper/paper.css';
import './change.css';

const MAX_WARNINGS = 2;
/** A table with a row for each node has room for this many. More are listed in columns. */
const MAX_ROWS = 16;

const FOOTER = (
  <footer>
    Simulated by Failover Lab. All times are simulated, and the script of this job has never run on Windows. A
    rehearsal cannot predict faults of drivers, of updates, or between versions.
  </footer>
);

function Risks({ plan }: { plan: ChangePlan }) {
  const risks = planRisksOf(plan);
  const missing = plan.preparations.flatMap(({ problem }) => problem ?? []);
  // The row of the copies says the same as the warning of the last copy.
  const warnings = plan.warnings.filter(({ kind, forMs }) => forMs === null || kind !== 'pool/lastCopy');
  return (
    <section className="decision-risks">
      <h4>What is at risk, and when</h4>
      {risks.map(({ risk, text, when, spans }) => (
        <p key={risk}>
          <Icon name="warning" />
          <span>
            <b>
              {RISK_LABELS[risk]} for {roughTime(durationOf(spans))} in all,
            </b>{' '}
            {when}. {text}
          </span>
        </p>
      ))}
      {risks.length === 0 && <p>The cluster can lose one more node at any time.</p>}
      {missing.length > 0 && (
        <p>
          <Icon name="warning" />
          <span>
            <b>Not ready yet:</b> {missing.join(' ')}
          </span>
        </p>
      )}
      {warnings.slice(0, MAX_WARNINGS).map(({ text, forMs, isPresent }) => (
        <p key={text}>
          <Icon name="warning" />
          <span>
            <b>{isPresent ? 'Already' : forMs === null ? 'After the job' : 'During the job'}:</b> {text}
          </span>
        </p>
      ))}
      {warnings.length > MAX_WARNINGS && (
        <p>The dialog of the job lists {formatQuantity(warnings.length - MAX_WARNINGS, 'more warning')}.</p>
      )}
    </section>
  );
}

function Summary({ plan }: { plan: ChangePlan }) {
  const points = pointsOfNoReturn(plan);
  return (
    <PaperPage title="Change plan" headline={planHeadlineOf(plan)} detail={leadOf(plan)}>
      <dl className="report-figures">
        {figuresOf(plan).map(({ label, value, caption }) => (
          <div key={label}>
            <dt>{label}</dt>
            <dd>
              <b>{value}</b> {caption}
            </dd>
          </div>
        ))}
      </dl>
      {plan.ms > 0 && <Timeline plan={plan} />}
      <Risks plan={plan} />
      <section>
        <h4>Who notices what</h4>
        <p>{noticesOf(plan).join(' ')}</p>
      </section>
      {points.length > 0 && (
        <Table head={['Points of no return', 'From then on', 'After']}>
          {points.map(({ at, step, closes }, i) => (
            <tr key={i} className="change-row">
              <th scope="row">
                <b className="change-point">{i + 1}</b> {step}
              </th>
              <td>{closes}</td>
              <td>{at > 0 ? roughTime(at) : 'The start'}</td>
            </tr>
          ))}
        </Table>
      )}
      <section className="decision-assumed">
        <h4>The way back</h4>
        {wayBackOf(plan).map((text) => (
          <p key={text}>{text}</p>
        ))}
      </section>
      <p className="decision-signed">
        <span>Approved by</span> <span>Date</span> <span>Signature</span>
      </p>
      {FOOTER}
    </PaperPage>
  );
}

function Before({ plan }: { plan: ChangePlan }) {
  return (
    <section>
      <h4>What must be true before</h4>
      <ul className="change-checks">
        {plan.preparations.map(({ text, problem }) => (
          <li key={text} data-missing={problem !== null || undefined}>
            <Icon name={problem === null ? 'check' : 'warning'} />
            <span>
              {text}
              {problem === null ? (
                <span className="ui-visually-hidden">: met</span>
              ) : (
                <>
                  : <b>not yet.</b> {problem}
                </>
              )}
            </span>
          </li>
        ))}
        {manualChecksOf(plan).map((text) => (
          <li key={text}>
            <i />
            {text}
          </li>
        ))}
      </ul>
    </section>
  );
}

const rangeText = (all: readonly number[]): string => {
  const times = all.filter((ms) => ms > 0);
  if (times.length === 0) return '';
  const [least, most] = [Math.min(...times), Math.max(...times)].map(roughTime);
  return least === most ? most : `${least} to ${most}`;
};

function Steps({ plan }: { plan: ChangePlan }) {
  const { rolling, rounds, restarts } = plan;
  const turns = rounds.flatMap(({ course }) => turnsIn(course));
  const closing = closingStages(rolling, [{ name: '', restarts }]).map(({ title }) => title);
  const backMs = durationOf(courseIn(plan).filter(({ host }) => host === null));
  return (
    <section className="change-steps">
      <Table head={['Steps of each node’s turn', 'Takes']}>
        {planStagesOf(plan).map((stage, i) => (
          <tr key={i} className="change-row">
            <th scope="row">
              <b>
                {i + 1}. {stage.title}.
              </b>{' '}
              {stageText(stage)}
            </th>
            <td>{rangeText(turns.map(({ stepMs }) => stepMs(i)))}</td>
          </tr>
        ))}
      </Table>
      <p>
        Before the turns: {openingStage(rolling).title}. After them: {closing.join('. ')}
        {backMs > 0 && ` (${roughTime(backMs)})`}.
        {rounds.length > 1 && ' Each later round repeats these steps with its version.'}
      </p>
    </section>
  );
}

function Turns({ plan }: { plan: ChangePlan }) {
  const rounds = plan.rounds.flatMap(({ os, course }) =>
    course.length > 0 ? { os, turns: turnsIn(course) } : [],
  );
  if (rounds.length === 0) return null;
  const [first, ...later] = rounds;
  const begins = ({ os }: typeof first) => (isUpgrade(plan) ? `${OS_YEARS[os]} at` : 'Begins');
  // In mixed mode, the first round lacks the nodes that are done.
  const hosts = [...new Set(rounds.flatMap(({ turns }) => turns.map(({ host }) => host)))];
  if (hosts.length > MAX_ROWS)
    return (
      <section>
        <h4>When each turn begins (h:mm){later.length > 0 && `, in the round to ${OS_YEARS[first.os]}`}</h4>
        <ol className="change-turns">
          {first.turns.map(({ host, from }) => (
            <li key={host}>
              <span>{plan.nameOf(host)}</span> {elapsedText(from)}
            </li>
          ))}
        </ol>
      </section>
    );
  const steps = planStagesOf(plan).map((_, i) => i);
  const rows = hosts.map((host) => {
    const own = rounds.map(({ turns }) => turns.find((turn) => turn.host === host));
    const times = steps.map((step) => own[0]?.stepMs(step) ?? 0);
    return {
      label: plan.nameOf(host),
      cells: [
        ...own.map((turn) => (turn ? elapsedText(turn.from) : '–')),
        ...times.map((ms) => (ms > 0 ? roughTime(ms) : '–')),
      ],
      isSum: false,
    };
  });
  return (
    <section className="change-nodes">
      <PaperFigures
        head={['Turns', ...rounds.map(begins), ...steps.map((step) => `Step ${step + 1}`)]}
        rows={rows}
      />
      <p className="ui-muted">
        Turns begin at hours:minutes after the start.
        {later.length > 0 && ` The steps are timed in the round to ${OS_YEARS[first.os]}.`}
      </p>
    </section>
  );
}

export function ChangePlanPages({ plan }: { plan: ChangePlan }) {
  return (
    <>
      <Summary plan={plan} />
      <PaperPage
        title="Change plan, steps"
        headline={`The work on ${plan.name}`}
        detail={`Each node installs ${plan.installs}. The ticked conditions hold in the simulation. Check all of them on the real cluster.`}
      >
        <Before plan={plan} />
        <Steps plan={plan} />
        <Turns plan={plan} />
        {FOOTER}
      </PaperPage>
    </>
  );
}
