/** Several causes in one clause. */
import type { Cause } from '../../../simulation/domain/outages/causes.ts';
import type { VmId } from '../../../simulation/domain/ids.ts';
import { listed } from '../../../simulation/domain/text/listed.ts';
import { compareTexts } from '../../ui/text/natural-order.ts';
import type { Forms } from './forms.ts';

/** Groups the causes that differ only in their name, and collects those names. Each network keeps its own clause. */
const alikeIn = (causes: readonly Cause[]): { first: Cause; names: string[] }[] => {
  // The sides of several splits cannot be described in one sentence, so only the last split is mentioned.
  const split = causes.findLast(({ fault }) => fault === 'split');
  const mentioned = causes.filter((cause) => cause.fault !== 'split' || cause === split);
  const keyOf = ({ fault, text, one }: Cause) => (fault === 'networkDown' ? text : JSON.stringify(one));
  return [...Map.groupBy(mentioned, keyOf).values()].map((all) => ({
    first: all[0],
    names: [...new Set(all.map(({ name }) => name))].sort(compareTexts),
  }));
};

/** Returns a clause for each kind of cause: "HVNODE01 and HVNODE02 lost power", instead of the same words twice. */
const clausesOf = (causes: readonly Cause[], maxNames?: number): string[] => {
  let last = '';
  return alikeIn(causes).map(({ first, names }) => {
    const [before, after] = names.length > 1 ? first.several : first.one;
    const who = before + listed(names, maxNames);
    const isAgain = who !== '' && who === last;
    last = who;
    return (isAgain ? 'then' : who) + after;
  });
};

/** Returns the causes as the beginning of a sentence, which a last clause with "and" completes. */
export const causeForms = (causes: readonly Cause[]): Forms =>
  causes.length === 0 ? [] : [undefined, 2].map((maxNames) => clausesOf(causes, maxNames).join(', '));

/** Whether the only cause begins with the name of the only machine, so that the next clause can say "it". */
export const namesOnly = (causes: readonly Cause[], vms: readonly VmId[]): boolean =>
  causes.length === 1 && vms.length === 1 && causes[0].ids.vm === vms[0] && causes[0].subject !== '';
