/** For tests: menu entries as they appear once the engine has answered their verdict queries. */
import { offerIn, shownVerdict } from '../../../api/contract/verdicts.ts';
import { describeVerdict } from '../../api-hooks/verdicts.ts';
import { answer } from '../../../simulation/engine/answers/queries.ts';
import type { Engine } from '../../../simulation/engine/engine.ts';
import type { Action, ActionVerdict } from '../../ui/menus/action.ts';
import { verdictQuestionsOf, withVerdicts } from '../../ui/menus/checked.ts';

export const verdictOf = (engine: Engine, asks: string): ActionVerdict => {
  const offer = offerIn(asks);
  if (offer === null) throw new Error(`The API does not take the offer "${asks}".`);
  return describeVerdict(shownVerdict(answer(engine, 'verdicts', { offers: [offer] })[0]));
};

export const answered = (engine: Engine, actions: readonly Action[]): Action[] =>
  withVerdicts(actions, new Map(verdictQuestionsOf(actions).map((asks) => [asks, verdictOf(engine, asks)])));
