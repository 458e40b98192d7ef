/**
 * Holds the table under assessment and its findings. If a new table cannot be read, the previous one stays. A change is
 * shown only once it is stored, because a reload aborts unfinished writes.
 */
import { useEffect, useEffectEvent, useRef, useState } from 'react';
import { isPrivate } from '../../../simulation/domain/import/real-names.ts';
import { saveQuestion, loadQuestion, onHandedOver } from '../worker/saved-question.ts';
import type { AssessmentAnswer, AssessmentFindings, AssessmentQuestion } from '../worker/question.ts';
import { problemText } from '../../../lib/tables/sheet.ts';
import { DEFAULT_HOSTS } from '../model/hosts.ts';

export type RequestAssessment = (
  question: AssessmentQuestion,
  signal: AbortSignal,
) => Promise<AssessmentAnswer>;
/** Passes files to the import if they are in one of its formats, and resolves to whether it did. */
export type DivertToImport = (files: File[]) => Promise<boolean>;
export type ShownAssessment = { question: AssessmentQuestion; findings: AssessmentFindings };

const failed = (error: Error): AssessmentAnswer => ({
  problem: {
    reason: `The assessment stopped (${error.message}).`,
    next: 'Check the connection, then try again.',
  },
});

export const useAssessment = (requestAssessment: RequestAssessment, divert: DivertToImport) => {
  const [shown, setShown] = useState<ShownAssessment | null>();
  const [pending, setPending] = useState<AssessmentQuestion | null>(null);
  const [refusal, setRefusal] = useState<string | null>(null);
  const [isKept, setKept] = useState(true);
  const activeRequest = useRef<AbortController>(null);

  const cancel = () => {
    activeRequest.current?.abort();
    setPending(null);
    setRefusal(null);
    setShown((before) => before ?? null);
  };
  const start = async (question: AssessmentQuestion, isNew = false) => {
    cancel();
    const { signal } = (activeRequest.current = new AbortController());
    setPending(question);
    const answer = await requestAssessment(question, signal).catch(failed);
    const isUnfit = isNew && !signal.aborted && ('problem' in answer || answer.missing.length > 0);
    if (isUnfit && (await divert([new File([question.source], question.title)]))) return cancel();
    if (signal.aborted) return;
    if ('problem' in answer) setRefusal(`${question.title} was not read. ${problemText(answer.problem)}`);
    else {
      // From here on it is too late to cancel: the view must match what is stored.
      setKept(
        await saveQuestion(question, isPrivate({ realNames: answer.isOwn }, { money: question.figures })),
      );
      setShown({ question, findings: answer });
    }
    if (!signal.aborted) setPending(null);
  };
  const restore = useEffectEvent((kept: AssessmentQuestion | null) => {
    // A table that was dropped during loading takes precedence over the stored one.
    if (activeRequest.current === null) void (kept ? start(kept) : setShown(null));
  });
  const takeOver = useEffectEvent((handed: AssessmentQuestion) => void start(handed));
  useEffect(() => onHandedOver(takeOver), []);
  useEffect(() => {
    let isMounted = true;
    void loadQuestion().then((kept) => isMounted && restore(kept));
    return () => {
      isMounted = false;
      activeRequest.current?.abort();
      activeRequest.current = null;
    };
  }, []);

  /** Includes corrections whose result is still being calculated. */
  const question = shown && pending?.source === shown.question.source ? pending : shown?.question;
  return {
    /** Undefined while the stored table is loading; null if there is none. */
    shown,
    question,
    pending,
    refusal,
    isKept,
    cancel,
    read: (title: string, source: Blob) =>
      void start(
        {
          title,
          source,
          choices: {},
          hosts: question?.hosts ?? DEFAULT_HOSTS,
          figures: question?.figures,
          leaveOut: false,
        },
        true,
      ),
    change: (change: Partial<AssessmentQuestion>) => void (question && start({ ...question, ...change })),
    remove: () => {
      cancel();
      void saveQuestion(null).then(() => setShown(null));
    },
  };
};
