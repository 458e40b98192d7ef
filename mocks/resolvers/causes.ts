/** Adds to the explanation of an outage the causes that only replays can show. */
import type { AnswerOf } from '../../src/api/contract/operations.ts';
import {
  contributorsIn,
  NOT_TESTED,
  untestedText,
  withContributors,
} from '../../src/simulation/domain/outages/contributors.ts';
import type { Why } from '../../src/simulation/protocol/queries.ts';
import type { Call } from '../http/resolver.ts';

export const withProvenCauses = async (
  { link, view, savedFile, proveCauses }: Call<'why'>,
  why: Why,
): Promise<AnswerOf<'why'>> => {
  const { vm, outage } = why;
  if (outage === null || outage.planned) return why;
  const plain = await link.ask('saved', { withState: false }, view);
  // A replay of what another build ran is checked against its state.
  const saved =
    plain.ok && !plain.value.past.exact ? await link.ask('saved', { withState: true }, view) : plain;
  if (!saved.ok) return { ...why, untested: NOT_TESTED };
  const file = await savedFile(saved.value.scenario, saved.value.past);
  return proveCauses(file, { vms: [vm], starts: [outage.from] }).then(
    (proof) => ({
      ...why,
      outage: withContributors(outage, contributorsIn(proof)),
      contributors: contributorsIn(proof),
      ...(proof.untested > 0 && { untested: untestedText(proof) }),
    }),
    ({ message }: Error) => ({ ...why, untested: `${NOT_TESTED} ${message}` }),
  );
};
