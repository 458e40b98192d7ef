/** The setups of the samples, and the agendas that are made for them. */
import { readdirSync, readFileSync } from 'node:fs';
import { runToCompletion } from '../../../lib/slices.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { parseScenarioText } from '../../../simulation/scenario/parse.ts';
import type { AgendaDraft } from '../../model/agenda-file.ts';
import { readAgenda } from '../agenda-file.ts';
import { agendaFor } from '../make-agenda.ts';

const FOLDER = `${import.meta.dirname}/../../../../public/datacenters`;

export const SAMPLES = readdirSync(FOLDER)
  .map((file) => file.replace('.json', ''))
  .toSorted();

export const sampleSetup = (id: string, changes: object = {}): Scenario => {
  const file = JSON.parse(readFileSync(`${FOLDER}/${id}.json`, 'utf8')) as object;
  const read = parseScenarioText(JSON.stringify({ ...file, ...changes }));
  if (!read.ok) throw new Error(read.problems[0].reason);
  return read.scenario;
};

export const madeAgenda = (setup: Scenario): AgendaDraft => runToCompletion(agendaFor(setup));

/** Returns an agenda as a learner reads it from its file. */
export const receivedAgenda = (file: object) => {
  const read = readAgenda(JSON.parse(JSON.stringify(file)));
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read;
};
