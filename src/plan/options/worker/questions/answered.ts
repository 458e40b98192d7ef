/** Applies answers to an imported datacenter, for a trial as for the user. Its applied changes and actions are kept. */
import { type Answers, type Fact, type KeptImport, RENEWAL } from '../../../inventory-facts/model/fact.ts';
import type { NotApplicable } from '../../../../simulation/domain/replay/comparison.ts';
import type { Scenario } from '../../../../simulation/domain/scenario.ts';
import type { World } from '../../../../simulation/engine/kernel/world.ts';
import { convert } from '../../../import/inventory/convert/convert.ts';
import { readInventory } from '../../../import/inventory/forms/read-inventory.ts';
import type { Inventory, InventorySource } from '../../../import/inventory/inventory.ts';
import { parseNewScenario } from '../../../../simulation/scenario/parse.ts';
import { withChanges } from '../../../risks/worker/applied/reimported.ts';
import { replayerOf, type ChangedDatacenter } from '../../../risks/worker/applied/replay.ts';
import type { History } from '../../../../simulation/what-if/history.ts';
import { answeredWithoutFiles, answerableWithoutFiles, withAppliedAnswers } from './without-files.ts';

/** The files of an import, as they were read. */
export type ImportOrigin = { inventory: Inventory; choices: KeptImport['choices'] };

export const readKept = async (kept: KeptImport | undefined): Promise<ImportOrigin | undefined> =>
  kept && { inventory: await readInventory(kept.sources as InventorySource[]), choices: kept.choices };

export class AnsweredImport {
  readonly #history: History;
  readonly #replay: ReturnType<typeof replayerOf>;
  readonly #origin: ImportOrigin | undefined;

  constructor(history: History, origin?: ImportOrigin) {
    [this.#history, this.#replay] = [history, replayerOf(history)];
    // Converting the files again would lose what was edited by hand.
    this.#origin = history.scenario.applied?.some(({ edited }) => edited) ? undefined : origin;
  }

  /** Returns the facts once these answers are given. */
  factsWith(answers: Answers = {}): Fact[] {
    const { scenario } = this.#history;
    if (!this.#origin) return answerableWithoutFiles(scenario);
    const { questions, read } = this.#converted(this.#origin, answers).review;
    return [...questions.map((it) => withAppliedAnswers(it, scenario)), ...read];
  }

  with(answers: Answers): { made: ChangedDatacenter; world: World } | NotApplicable {
    const { scenario: before } = this.#history;
    const next = this.#origin
      ? this.#importedAgain(this.#origin, answers)
      : answeredWithoutFiles(before, answers);
    if ('reason' in next) return next;
    const { scenario, leftOut } = this.#origin ? withChanges(next, before) : { scenario: next, leftOut: [] };
    const renewalQuote = Number(answers[RENEWAL] ?? before.money?.renewalQuote);
    const quoted = renewalQuote > 0 && { money: { ...scenario.money, renewalQuote } };
    return this.#replay({ scenario: { ...scenario, ...quoted }, leftOut });
  }

  #converted({ inventory, choices }: ImportOrigin, answers: Answers) {
    return convert(inventory, { ...choices, answers: { ...choices.answers, ...answers } });
  }

  #importedAgain(origin: ImportOrigin, answers: Answers): Scenario | NotApplicable {
    const read = parseNewScenario(JSON.parse(JSON.stringify(this.#converted(origin, answers).file)));
    return read.ok
      ? read.scenario
      : { reason: `With this answer, the files give no datacenter. ${read.problems[0].reason}` };
  }
}

/** The caller adds the answers to the choices that it keeps. */
export const withAnswers = async (
  history: History,
  answers: Answers,
  kept?: KeptImport,
): Promise<ChangedDatacenter | NotApplicable> => {
  const result = new AnsweredImport(history, await readKept(kept)).with(answers);
  return 'reason' in result ? result : result.made;
};
