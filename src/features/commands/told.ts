/** The notice after an accepted request: its job, its fault, or that it is done. */
import { FAULT_CATALOGUE } from '../../domain/faults.ts';
import type { OrderForm } from '../../client/order-forms.ts';
import type { Notice } from '../../ui/layout/notices.tsx';

const answerOf = (answer: unknown): Record<string, unknown> =>
  typeof answer === 'object' && answer !== null ? (answer as Record<string, unknown>) : {};

const numberOf = (id: string): string => id.slice(id.indexOf(':') + 1);

/** `subject`: the names of the affected objects. */
export const toldOf = ({ title, fault }: OrderForm, subject: string, given: unknown): Notice => {
  const answer = answerOf(given);
  const what = fault === null ? title : FAULT_CATALOGUE[fault].label;
  const whole = subject === '' ? what : `${what}: ${subject}`;
  const text = (): string => {
    if (typeof answer.job === 'string') return `Job ${numberOf(answer.job)} started.`;
    if (fault === null) return 'Done.';
    const { heal } = FAULT_CATALOGUE[fault];
    return typeof answer.fault === 'string'
      ? `Fault ${numberOf(answer.fault)} is active until it is healed${heal === null ? '' : ` (${heal})`}.`
      : 'The fault occurred. There is nothing to heal.';
  };
  const about = [answer.job, fault && answer.fault].find((id) => typeof id === 'string');
  return { kind: 'info', title: whole, text: text(), about };
};
