/** The sentence of a row in Why?. It is that of the event, unless that one misleads in the story of one virtual machine. */
import type { Fact } from '../../domain/facts.ts';
import { factSentence, type NameOf } from '../../domain/outages/fact-text.ts';

export const rowText = (fact: Fact, nameOf: NameOf): string => {
  // The group of a shared volume is named "Volume" and the name of its LUN.
  const text = factSentence(fact, (id) => nameOf(id).replace(/^Volume (?=Volume)/, ''));
  switch (fact.kind) {
    case 'faultInjected':
    case 'faultHealed':
      return text.replace(' on the datacenter', '');
    case 'arbitrationWon':
      return `The arbitrating node won the ${fact.data?.witness ?? 'witness'} and its vote`;
    // Other nodes can be Up: they were tried already, or may not run it.
    case 'groupFailed':
      return text.replace('no other node is available', 'the cluster has no other node to try');
    // The rows show the time between them by the clock, which can differ by a second.
    default:
      return text.replace(/ completed after [\d.]+ s$/, ' completed');
  }
};
