import type { ComponentType } from 'react';
import type { OpenOther } from '../../../console/api-hooks/opening.ts';
import type { Draft, ProposedCheck, RecordedDraft, RecordedMove, Recording } from '../../model/draft.ts';
import type { MistakeSign, Takeover, TriedDraft } from '../../model/draft.ts';

/**
 * The interface through which the drill editor queries and controls the open datacenter. Its errors have a message for
 * the trainer.
 */
export type DrillEditorService = {
  pause: () => Promise<void>;
  /** Reads the history of the open datacenter. If `takeover` is null, the learner takes over at the current time. */
  record: (takeover: Takeover | null) => Promise<{ takeover: Takeover; recording: Recording }>;
  /** Saves the open datacenter, and opens the drill's datacenter at its takeover. */
  returnTo: (recording: Recording) => Promise<Takeover>;
  proposeChecks: (draft: RecordedDraft) => Promise<ProposedCheck[]>;
  proposeSigns: (draft: RecordedDraft, moves: RecordedMove[]) => Promise<MistakeSign[]>;
  tryOut: (draft: RecordedDraft) => Promise<TriedDraft>;
  /** Starts a drill file as a learner would. */
  begin: OpenOther<object>;
  /** Adds a drill to Learn, and returns whether the browser has stored it. It can be called again to check. */
  keep: (file: object, draft: Draft) => Promise<boolean>;
};

/** Offers a drill file as a link and as a download. */
export type SendDrill = ComponentType<{ file: object }>;

export type EditorStepProps<D = RecordedDraft> = { draft: D; workshop: DrillEditorService };
