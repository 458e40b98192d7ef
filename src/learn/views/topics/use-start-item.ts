/** Starts Learn items: the one that a URL requested on mount, and others when the user chooses them. */
import { useEffect, useEffectEvent, useRef, useState } from 'react';
import { useOpening, type OpenOther } from '../../../console/api-hooks/opening.ts';
import type { LearnItem } from '../../model/item.ts';
import { NEXT_NIGHT } from '../on-call/next-night.ts';

export type StartItemCallbacks = {
  /** Opens the datacenter of a question, a lesson, a sample, a drill or the next night. */
  begin: OpenOther<LearnItem>;
  /** A story and the choice of a night have their own screens, and replace no datacenter here. */
  onStory: (id: string) => void;
  onCall: () => void;
  onClose: () => void;
};

export const useStartItem = (
  requested: LearnItem | undefined,
  { begin, onStory, onCall, onClose }: StartItemCallbacks,
) => {
  const { start, problem, isLost, isPending } = useOpening(begin, onClose);
  const [chosen, choose] = useState(requested);
  const open = (item: LearnItem) => {
    if (item.kind === 'story') onStory(item.id);
    else if (item.kind === 'night' && item !== NEXT_NIGHT) onCall();
    else void start(item);
  };
  const hasStarted = useRef(false);
  const startOnce = useEffectEvent(() => {
    if (requested && !hasStarted.current) open(requested);
    hasStarted.current = true;
  });
  useEffect(() => startOnce(), []);
  const onBegin = (item: LearnItem) => {
    if (isPending) return;
    choose(item);
    open(item);
  };
  return { chosen, onBegin, problem, isLost, isPending };
};
