/** The open drill, with the means to show its moments in the console. */
import { useEffect, useEffectEvent } from 'react';
import { call } from '../../client/call.ts';
import { useClient } from '../../client/client.tsx';
import { useGoToTime } from '../../client/timeline.ts';
import type { CostliestMoment } from '../../domain/learn/attempt.ts';
import { DrillPanel } from '../../features/learn/drill/drill-panel.tsx';
import { useDatacenter } from '../../store/hooks.tsx';
import { keepTurn } from './items.ts';
import type { SideProps } from './side.tsx';
import { SaveResult } from './trainer/save-result.tsx';

export function DrillSide({ go, files, onOpen, onLeave }: SideProps & { onLeave: () => void }) {
  const drill = useDatacenter(({ exercise }) => (exercise?.kind === 'drill' ? exercise : null));
  const run = useDatacenter(({ datacenter }) => datacenter?.run);
  const [id, turn] = [drill?.id ?? drill?.identity, drill?.turn ?? 0];
  // Start again counts, too.
  useEffect(() => void (id && keepTurn(id, turn)), [id, turn]);
  const goToTime = useGoToTime();
  const { transporter, report } = useClient();
  const showOverview = () => go({ view: 'overview', selected: null, tab: null, query: '', within: null });
  const onSolution = useEffectEvent(showOverview);
  const isSolution = drill?.phase === 'solution';
  useEffect(() => void (isSolution && onSolution()), [isSolution]);
  const show = async ({ at }: CostliestMoment) => {
    await goToTime(at);
    showOverview();
    await call(transporter, 'replay', { body: { kind: 'play' } }).catch(report);
  };
  return (
    drill && (
      <DrillPanel
        key={run}
        drill={drill}
        onShow={(moment) => void show(moment)}
        onLearn={() => onOpen({ kind: 'learn' })}
        onLeave={onLeave}
      >
        <SaveResult files={files} />
      </DrillPanel>
    )
  );
}
