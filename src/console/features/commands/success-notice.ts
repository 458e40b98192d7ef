/** Builds the notice for an accepted request, which names the started job. Without a job, its text is empty. */
import { FAULT_CATALOGUE } from '../../../simulation/domain/faults.ts';
import type { ActionForm } from '../../api-hooks/action-forms.ts';
import type { Notice } from '../../ui/layout/notices.tsx';

const answerOf = (answer: unknown): Record<string, unknown> =>
  typeof answer === 'object' && answer !== null ? (answer as Record<string, unknown>) : {};

const numberOf = (id: string): string => id.slice(id.indexOf(':') + 1);

/** `subject`: the names of the affected objects. */
export const successNotice = ({ title, fault }: ActionForm, subject: string, response: unknown): Notice => {
  const answer = answerOf(response);
  const what = fault === null ? title : FAULT_CATALOGUE[fault].label;
  const whole = subject === '' ? what : `${what}: ${subject}`;
  const text = typeof answer.job === 'string' ? `Job ${numberOf(answer.job)} started.` : '';
  const about = [answer.job, fault && answer.fault].find((id) => typeof id === 'string');
  return { kind: 'info', title: whole, text, about };
};
