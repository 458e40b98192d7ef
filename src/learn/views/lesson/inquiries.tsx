/** The evidence that a step lets the learner request, with the answers so far. */
import { EVIDENCE_DURATIONS, inquiryText } from '../../../simulation/domain/exercise/evidence.ts';
import type { LessonStep } from '../../model/lesson.ts';
import { formatDuration } from '../../../lib/format/format.ts';
import { Button } from '../../../console/ui/controls/button.tsx';

type InquiriesProps = NonNullable<LessonStep['inquiries']> & {
  /** The answers so far, by index into `offered`. */
  answers: Partial<Record<number, string>>;
  onAsk: (place: number) => void;
};

export function Inquiries({ seat, offered, answers, onAsk }: InquiriesProps) {
  return offered.map((one, place) => (
    <div key={place} className="lesson-note lesson-stage">
      <Button onClick={() => onAsk(place)}>{inquiryText(one, seat.other)}</Button>
      <p role="status">{answers[place] ?? `Takes ${formatDuration(EVIDENCE_DURATIONS[one.evidence])}.`}</p>
    </div>
  ));
}
