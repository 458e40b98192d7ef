/** The blue button of a sample. In other datacenters, and if its actions would be refused, `otherwise` takes its place. */
import { useLayoutEffect, type ReactNode } from 'react';
import { useStore as useValueOf } from 'zustand';
import { runInSequence } from '../../../api-hooks/action-sequence.ts';
import { useFilmed } from '../../../api-hooks/commands.ts';
import { useSkipTo } from '../../../api-hooks/recovery.ts';
import { useRunAction } from '../../../api-hooks/run-action.tsx';
import { useDatacenter } from '../../../store/hooks.tsx';
import { stableValue } from '../../../store/memo/stable-rows.ts';
import { useDerived } from '../../../store/selectors/rows.ts';
import { film } from '../../../store/window/film.ts';
import { requestForm } from '../../../store/window/requested-form.ts';
import { useVerdicts } from '../../../ui/menus/checked.ts';
import { BlueButton } from '../overview-band.tsx';
import { nextPressIn, sampleIn } from './next-press.ts';
import { offered } from './offered.ts';

const nextPress = stableValue(nextPressIn);

export function SampleButton({ otherwise }: { otherwise: ReactNode }) {
  const press = useDerived(nextPress);
  const asks = press?.actions.flatMap((it) => it.asks ?? []) ?? [];
  const verdicts = useVerdicts(asks);
  const isRefused = asks.some((it) => verdicts.get(it)?.reason !== undefined);
  const hasStep = press !== undefined && !isRefused;
  const welcome = useDatacenter((state) => (hasStep ? sampleIn(state)?.welcome : undefined));
  const runAction = useRunAction();
  const skipTo = useSkipTo();
  const filmed = useFilmed();
  const isFilm = useValueOf(film, ({ mode }) => mode === 'own');
  const isPlaying = useDatacenter(({ transport }) => transport.mode === 'playing');
  useLayoutEffect(() => {
    const own = { welcome, hasStep };
    offered.setState(own, true);
    // When the layout changes, the button in its new place can appear before this one goes.
    return () => offered.setState((now) => (now === own ? {} : now), true);
  }, [welcome, hasStep]);
  if (!hasStep) return otherwise;
  const { label, icon, actions, eventAt, form } = press;
  // A press would cut short the film of the event before.
  if (eventAt && isFilm && isPlaying) return null;
  const run = async () => {
    if (form) return requestForm(form);
    return eventAt ? filmed(() => skipTo(eventAt)) : runInSequence(runAction, actions);
  };
  return (
    <BlueButton icon={icon} run={run}>
      {label}
    </BlueButton>
  );
}
