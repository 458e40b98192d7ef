/** Plays a case. Every answer and every figure of the practice comes from here. */
import type { SimEventName } from '../../simulation/domain/events.ts';
import type { PracticeCase, PlayedCase } from '../model/practice.ts';
import { eventText } from '../../simulation/domain/outages/event-text.ts';
import { nameIn } from '../../simulation/engine/checks/names.ts';
import { votesOf } from '../../simulation/engine/cluster/quorum/quorum.ts';
import { witnessHolder } from '../../simulation/engine/cluster/quorum/witness.ts';
import { lessonRunOf } from '../lesson/run.ts';
import { scenarioOfCase, timeOfStep } from './case-file.ts';

const COUNTS = new Set<SimEventName>(['quorumKept', 'quorumLost']);

export const playCase = (one: PracticeCase, affectedHosts: string[][]): PlayedCase => {
  const { engine, player, events } = lessonRunOf({
    scenario: scenarioOfCase(one, affectedHosts),
    actions: [],
  });
  const { world } = engine;
  const { id } = Object.values(world.clusters)[0];
  const { total, need } = votesOf(world, id, [], false);
  const steps = affectedHosts.map((hosts, step) => {
    const { kind } = one.steps[step];
    const holder = witnessHolder(world, id);
    const losesOwner =
      kind === 'powerLoss' &&
      holder !== null &&
      hosts.includes(world.nodes[holder].name) &&
      votesOf(world, id, [], true).votes > 0;
    player.runUntil(timeOfStep(step + 1) - 1);
    const logged = events.splice(0);
    const listed = logged
      .filter((event) => COUNTS.has(event.kind) || event.kind === 'votesChanged')
      .map((event) => ({ at: event.at, text: eventText(event, nameIn(world)) }))
      .filter(({ text }, index, all) => all.findIndex((other) => other.text === text) === index);
    const runs = world.clusters[id].component !== null;
    const isWitnessLeftOut = losesOwner && runs && !logged.some((event) => event.kind === 'arbitrationWon');
    return { at: timeOfStep(step), hosts, events: listed, isWitnessLeftOut, runs };
  });
  return { start: { total, need }, steps };
};
