/** Plays a case. Every answer and every figure of the practice comes from here. */
import type { FactName } from '../../domain/facts.ts';
import type { Case, PlayedCase } from '../../domain/learn/practice.ts';
import { factText } from '../../domain/outages/fact-text.ts';
import { nameIn } from '../../engine/checks/names.ts';
import { votesOf } from '../../engine/cluster/quorum.ts';
import { runOf } from '../lesson/run.ts';
import { scenarioOfCase, timeOfStep } from './case-file.ts';

const ABOUT_VOTES = new Set<FactName>(['quorumKept', 'quorumLost', 'votesChanged']);

export const playCase = (one: Case, victims: string[][]): PlayedCase => {
  const { engine, player, facts } = runOf({ scenario: scenarioOfCase(one, victims), actions: [] });
  const cluster = () => Object.values(engine.world.clusters)[0];
  const { total, need } = votesOf(engine.world, cluster().id, [], false);
  const steps = victims.map((hosts, step) => {
    player.runUntil(timeOfStep(step + 1) - 1);
    const events = facts
      .splice(0)
      .filter(({ kind }) => ABOUT_VOTES.has(kind))
      .map((fact) => ({ at: fact.at, text: factText(fact, nameIn(engine.world)) }))
      .filter(({ text }, place, all) => all.findIndex((other) => other.text === text) === place);
    return { at: timeOfStep(step), hosts, events, runs: cluster().component !== null };
  });
  return { start: { total, need }, steps };
};
