/** The way back to normal: its steps, their result, and a button that runs them all. */
import { runInSequence } from '../../api-hooks/action-sequence.ts';
import { useRunAction } from '../../api-hooks/run-action.tsx';
import { usePlanMutation, useWayBack } from '../../api-hooks/recovery.ts';
import { stagesOf } from '../../../simulation/domain/diagnosis/plan-text.ts';
import { timeLeftText } from '../../../simulation/domain/diagnosis/wording.ts';
import { withFlagsInArgs } from '../../../simulation/domain/outages/plan-flags.ts';
import type {
  RecoveryStep,
  RecoveryStage,
  DescribedPlan,
} from '../../../simulation/domain/outages/recovery-plan.ts';
import { runPlanOffer, TRYING, stageDueText } from '../../view-models/problems/plan-offer.ts';
import { wayBackForecastOf } from '../../view-models/problems/to-do.ts';
import { useDatacenter, useNameOf, useNow } from '../../store/hooks.tsx';
import { WHY_HEALTHY_NODES_STOP } from '../../store/selectors/clusters/cluster-word.ts';
import { useReadOnly } from '../../store/selectors/rows.ts';
import { Button } from '../../ui/controls/button.tsx';
import { StatusShape } from '../../ui/controls/status-badge.tsx';
import { Dialog } from '../../ui/layout/dialog.tsx';
import { focusSentence } from './overview-band.tsx';
import { isRecovery } from '../../view-models/problems/ways.ts';
import { attackNoteIn } from '../../view-models/disaster/current.ts';
import { QueryProgress } from '../../components/long-work.tsx';

export function PlanDialog({ onClose }: { onClose: () => void }) {
  const planned = useDatacenter((state) => state.planned);
  const isRunning = planned.length > 0;
  const { data: way, error, isOutdated } = useWayBack(!isRunning);
  const plan = way && { at: way.plan.at, stages: way.stages };
  const runPlan = usePlanMutation('carryOutPlan');
  const stop = usePlanMutation('stopPlan');
  const readOnly = useReadOnly();
  const lacksVotes = useDatacenter(({ diagnosis }) =>
    diagnosis.clusters.some(
      ({ stop: why, sides }) => (why?.lacks === 'votes' || why?.lacks === 'network') && sides.length > 0,
    ),
  );
  const attackNote = useDatacenter(attackNoteIn);
  const { mayRiskData } = runPlanOffer(plan);
  const leave = () => {
    onClose();
    // The button that opened the dialog is about to change or disappear.
    requestAnimationFrame(focusSentence);
  };
  const confirm = () => {
    if (isRunning) stop.mutate({});
    else runPlan.mutate({ body: { mayRiskData, untilNormal: true } });
    leave();
  };
  return (
    <Dialog
      open
      title="Recovery plan"
      onClose={onClose}
      buttons={
        <>
          <Button onClick={onClose}>Close</Button>
          <Button
            look={mayRiskData ? 'danger' : 'primary'}
            disabled={readOnly !== undefined || !(isRunning || plan?.stages.length)}
            title={readOnly}
            onClick={confirm}
          >
            {isRunning
              ? 'Stop the plan'
              : `${way && isRecovery(way) ? 'Start the recovery' : 'Return to normal'}${mayRiskData ? ' and risk data' : ''}`}
          </Button>
        </>
      }
    >
      {isRunning && <InProgress steps={planned} />}
      {!isRunning && !plan && (
        <>
          <p className="ui-muted">{error?.detail ?? TRYING}</p>
          <QueryProgress />
        </>
      )}
      {plan && (
        <div aria-busy={isOutdated}>
          <ol className="overview-plan">
            {plan.stages.map((stage, i) => (
              <StageLine key={`${i} ${stage.text}`} {...{ stage, plan, isOutdated }} onTaken={leave} />
            ))}
          </ol>
          <p>{wayBackForecastOf(way)}</p>
          {attackNote && isRecovery(way) && <p className="ui-muted">{attackNote}</p>}
          {way.plan.stages.length > 0 && <PlanForecast plan={way.plan} />}
        </div>
      )}
      {lacksVotes && <p className="ui-muted">{WHY_HEALTHY_NODES_STOP}</p>}
    </Dialog>
  );
}

/** What the first plan does for the virtual machines and their protection. */
function PlanForecast({ plan: { outlook } }: { plan: DescribedPlan }) {
  return (
    <details>
      <summary>Forecast for the virtual machines</summary>
      <p>{outlook}</p>
    </details>
  );
}

function InProgress({ steps }: { steps: readonly RecoveryStep[] }) {
  const nameOf = useNameOf();
  const now = useNow();
  const isDirectoryLost = useDatacenter(({ diagnosis }) => diagnosis.isDirectoryLost);
  return (
    <>
      <ol className="overview-plan">
        {stagesOf(steps, { nameOf, isDirectoryLost }).map(({ text, steps: [{ at }] }) => (
          <li key={`${at} ${text}`} className="overview-row">
            <span className="overview-text">{text}</span>
            <span className="ui-quiet">in {timeLeftText(at - now)}</span>
          </li>
        ))}
      </ol>
      <p>The plan is being carried out. Any other action ends it.</p>
    </>
  );
}

type StageLineProps = {
  stage: RecoveryStage;
  plan: Pick<DescribedPlan, 'at' | 'stages'>;
  isOutdated: boolean;
  onTaken: () => void;
};

function StageLine({ stage, plan, isOutdated, onTaken }: StageLineProps) {
  const { text, risk, isReady, steps } = stage;
  const runAction = useRunAction();
  const readOnly = useReadOnly();
  const take = async () => {
    onTaken();
    await runInSequence(runAction, steps.map(withFlagsInArgs));
  };
  const when = stageDueText(stage, plan);
  return (
    <li className="overview-row">
      <span className="overview-text">
        {text}
        {risk !== null && (
          <span className="overview-reason">
            <StatusShape status="warning" title="Warning" /> {risk}
          </span>
        )}
      </span>
      {when && <span className="ui-quiet">{when}</span>}
      {isReady && plan.stages.length > 1 && (
        <Button
          disabled={readOnly !== undefined || isOutdated}
          aria-label={`Only this step: ${text}`}
          onClick={() => void take()}
        >
          Only this step
        </Button>
      )}
    </li>
  );
}
