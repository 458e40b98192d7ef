/** After a disaster, everybody sees the damage. Only the console's advice is withheld: its plan, its forecasts, and which copy is clean. */
import type { Frame } from '../../../simulation/protocol/frames.ts';
import type { Redactor } from '../../../simulation/worker/redacting-port.ts';
import { isWithheld, redactAnswer } from './answers.ts';

const withoutAdvice = ({ diagnosis, ...frame }: Frame): Frame => ({
  ...frame,
  ...(diagnosis && {
    diagnosis: { ...diagnosis, machines: diagnosis.machines.map((it) => ({ ...it, remedy: null })) },
  }),
  planned: [],
  isRedacted: true,
});

export const DISASTER_REDACTOR: Redactor = {
  query: (message) => message,
  message: (message, _, asked) => {
    if (message.type === 'frame') return { ...message, frame: withoutAdvice(message.frame) };
    if (message.type !== 'reply' || message.to !== 'query' || !message.reply.ok || !asked) return message;
    const isAdvice = isWithheld(asked.name) || asked.name === 'copies';
    return isAdvice ? { ...message, reply: redactAnswer(asked, message.reply.value) } : message;
  },
};
