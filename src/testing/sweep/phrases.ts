/**
 * Patterns for statements that the sweep sees only as finished text, grouped by check. Do not add more: expose a claim
 * as data instead. Matches are counted, so a long run fails if new wording makes a check blind.
 */
import { met } from './counts.ts';

export const PHRASES = {
  claims: {
    'state of hosts':
      /((?:[\w-]+(?:, | and ))*[\w-]+) (?:is|are|has|have) (Isolated(?! or)|Quarantined(?! or)|paused|no power|shut down)/g,
    'a move went well': /no work was lost/gi,
    'a regroup': /checking quorum/g,
    'several machines': / machines /g,
    'the machines above': /^(They|It) |The virtual machines |reach (them|it) because/g,
  },
  sentences: {
    // "2 of 2 votes needed" is not a count of present votes.
    'count of votes':
      /(\d+) of (\d+) votes?\b(?! needed)(?: available)?(?:, (?:and )?(\d+) (?:is |are )?needed)?/g,
    'too few votes': /no quorum|only \d+ of|is down: \d|not a majority/gi,
    'count of unavailable': /^(\d+) machines are unavailable/g,
    'count of frozen': /I\/O of (\d+) machines is frozen/g,
  },
  services: {
    'more names': /and (\d+) more/g,
    'began as planned': /began as planned/g,
    planned: /This downtime \w+ planned/g,
    'physical server': /The physical /g,
    'lost quorum': /lost quorum/g,
  },
  states: { 'host is off': /no power|shut down|destroyed|by ransomware|after the attack/gi },
};

const ALL = { ...PHRASES.claims, ...PHRASES.sentences, ...PHRASES.services, ...PHRASES.states };

export const findsOf = (phrase: keyof typeof ALL, text: string): RegExpExecArray[] => {
  const finds = [...text.matchAll(ALL[phrase])];
  if (finds.length > 0) met(phrase);
  return finds;
};

export const says = (phrase: keyof typeof ALL, text: string): boolean => findsOf(phrase, text).length > 0;
