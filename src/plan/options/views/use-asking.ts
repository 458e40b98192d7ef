/**
 * The state of the questions. An answer opens a changed datacenter, which mounts the view anew, so the questions are
 * handed over, and stay in sight until the new ones are found.
 */
import { useEffect, useState } from 'react';
import { useRunAction } from '../../../console/api-hooks/run-action.tsx';
import { useAnswering, type GiveAnswers } from '../../inventory-facts/views/use-answering.ts';
import { RENEWAL, type Answers } from '../../inventory-facts/model/fact.ts';
import type { Inquiry } from '../model/questions/inquiry.ts';
import { useDatacenter } from '../../../console/store/hooks.tsx';
import { useNotify } from '../../../console/ui/layout/notices.tsx';
import { slotsAfter, withGiven, type QuestionSlot } from './question-slots.ts';

/** `to`: the run of the changed datacenter, once that is known. It can open before the answer returns. */
type Handover = {
  slots: QuestionSlot[];
  answeredSlot?: number | undefined;
  drafts: Map<string, string>;
  to?: number;
};

let handover: Handover | undefined;

export const useAsking = (inquiry: Inquiry | undefined, giveAnswers: GiveAnswers) => {
  const open = useDatacenter(({ datacenter }) => datacenter?.run);
  const [before] = useState(() => ((handover?.to ?? open) === open ? handover : undefined));
  useEffect(() => void (handover = undefined), []);
  const [runAction, answering] = [useRunAction(), useAnswering(giveAnswers, useNotify())];
  const [{ slots, of }, setSlots] = useState<{ slots: QuestionSlot[]; of?: Inquiry | undefined }>({
    slots: before?.slots ?? [],
  });
  const [drafts] = useState(() => before?.drafts ?? new Map<string, string>());
  if (inquiry && inquiry !== of) setSlots({ slots: slotsAfter(slots, inquiry), of: inquiry });

  const answer = async ({ [RENEWAL]: renewal, ...answers }: Answers, answeredSlot?: number) => {
    const answered = withGiven(slots, { [RENEWAL]: renewal, ...answers });
    const show = (shown: QuestionSlot[]) => setSlots((now) => ({ ...now, slots: shown }));
    show(answered);
    if (renewal !== undefined && !(await runAction('configureMoney', { renewalQuote: Number(renewal) })))
      return show(slots);
    if (Object.keys(answers).length === 0) return;
    const next: Handover = { slots: answered, answeredSlot, drafts };
    handover = next;
    next.to = await answering.give(answers);
    if (next.to !== undefined) return;
    handover = undefined;
    show(slots);
  };

  return {
    /** False while the effects of the answers are being tried again. */
    hasEffects: inquiry !== undefined,
    slots,
    /** The figures that are typed but not yet used, by the key of their fact. They outlast the view and their place. */
    drafts,
    /** The place that had the focus when the datacenter was changed. */
    answeredSlot: before?.answeredSlot,
    /** Why no answer can be given now. */
    disabled: answering.disabled,
    answer: (answers: Answers, slot?: number) => void answer(answers, slot),
  };
};

export type Asking = ReturnType<typeof useAsking>;
