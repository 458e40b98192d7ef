/** Asks whether offered actions would be accepted, and puts the answers into words. */
import type { AnswerOf } from '../../api/contract/operations.ts';
import { idsIn, MAX_OFFERS } from '../../simulation/domain/forecasts/offers.ts';
import { refusalText } from '../../simulation/domain/refusals.ts';
import { reasonAndNext } from '../../simulation/domain/refusals/refusal-info.ts';
import { call } from '../../api/client/call.ts';
import type { Client } from './client.tsx';

/** Browsers limit the length of a URL. Only a scattered selection of thousands comes near this. */
const MAX_URL_LENGTH = 100_000;

const inRequests = (offers: readonly string[]): string[][] => {
  const requests: string[][] = [];
  let letters = Infinity;
  for (const offer of offers) {
    letters += offer.length;
    if (letters > MAX_URL_LENGTH || requests.at(-1)!.length === MAX_OFFERS) {
      requests.push([]);
      letters = offer.length;
    }
    requests.at(-1)!.push(offer);
  }
  return requests;
};

export const describeVerdict = ({ refusal, ...verdict }: AnswerOf<'verdicts'>['items'][number]) => {
  const text = refusal && verdict.count === 0 ? refusalText(refusal) : null;
  return {
    ...verdict,
    targets: idsIn(verdict.targets),
    reason: text ? reasonAndNext(text) : undefined,
    refusal: refusal && text && { code: refusal.because, field: refusal.field, reason: text.reason },
  };
};

export const fetchVerdicts = async (
  { apiFetch, view }: Pick<Client, 'apiFetch' | 'view'>,
  offers: readonly string[],
) => {
  const answers = await Promise.all(
    inRequests(offers).map((offer) =>
      call(apiFetch, 'verdicts', { query: { offer }, view, unchecked: true }),
    ),
  );
  return new Map(answers.flatMap(({ items }) => items).map((item, i) => [offers[i], describeVerdict(item)]));
};
