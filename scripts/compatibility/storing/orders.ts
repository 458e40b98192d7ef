/** Turns the timed orders of a datacenter file into requests to the management API, which are what the console sends. */
import { commandOperations } from '../../../src/api/contract/command-operations.ts';
import type { Scenario } from '../../../src/simulation/domain/scenario.ts';
import { createEngine } from '../../../src/simulation/engine/engine.ts';
import { runTimedAction } from '../../../src/simulation/engine/wiring/by-name.ts';
import { timedActionsOf } from '../../../src/simulation/engine/random-faults.ts';
import type { JournalEntry } from '../../../src/simulation/protocol/commands.ts';

/**
 * The orders of a file as commands. A file has names and the API ids, and jobs and faults get theirs on the way: so the file
 * is run once.
 */
export const commandsIn = (scenario: Scenario): JournalEntry[] => {
  const engine = createEngine(scenario);
  const commands: JournalEntry[] = [];
  for (const order of timedActionsOf(scenario).toSorted((a, b) => a.at - b.at)) {
    engine.runUntil(order.at);
    runTimedAction(
      {
        world: engine.world,
        order: (name, args) => {
          // Name and arguments came as a pair, which the compiler can't follow.
          commands.push({ at: order.at, name, args } as JournalEntry);
          return engine.order(name, args);
        },
      },
      order,
    );
  }
  return commands;
};

export type ApiRequest = { method: string; path: string; body?: unknown };

/** Arguments that the path names go there; the others are the body, if the operation takes one. */
export const requestFor = ({ name, args }: Omit<JournalEntry, 'at'>): ApiRequest => {
  const { method, path, body: schema } = commandOperations[name];
  const { policies = {}, ...others } = args as Record<string, unknown>;
  const given = { ...others, ...(policies as object) };
  const rest = Object.fromEntries(Object.entries(given).filter(([key]) => !path.includes(`{${key}}`)));
  return {
    method,
    path: path.replaceAll(/\{(\w+)\}/g, (_, word: keyof typeof given) => String(given[word])),
    ...(schema && { body: name === 'injectFault' ? rest.fault : rest }),
  };
};
