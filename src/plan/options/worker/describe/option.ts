/** Turns a setup into a column of Options, and plays the six failures on it. */
import type { PlanOption, OptionBreach } from '../../model/option.ts';
import { type OptionContext, optionContextOf } from './context.ts';
import { replacesStorage } from '../hardware-design.ts';
import type { Scenario } from '../../../../simulation/domain/scenario.ts';
import type { Biller } from '../../../bill/worker/biller.ts';
import { optionSketchOf } from './sketch.ts';
import { optionChangesOf, todayCaptionOf, captionOf, otherEditsOf } from './changes.ts';
import { optionConditionsOf } from './conditions.ts';
import { type FailureKind, FAILURE_KINDS } from '../../../../simulation/domain/failures/strike.ts';
import type { PlayCache } from '../play-cache.ts';
import { type Work } from '../play-cache.ts';
import { optionResultOf } from '../../model/row-cell.ts';
import { columnOf } from '../../../../simulation/domain/failures/column.ts';

type Heading = Pick<PlanOption, 'key' | 'kind' | 'name' | 'billedAs'>;

/** Only what the user has asked to keep binds an option. A suggestion may keep more. */
const breachesOf = ({ design, baseline, today, kept, moves, setup }: OptionContext): OptionBreach[] =>
  [
    today.keepsStorage === true &&
      setup !== today &&
      replacesStorage(design, baseline) &&
      ('storage' as const),
    today.keepsPlatform === true && moves && ('platform' as const),
    baseline.owned !== undefined &&
      kept.keys().some((name) => baseline.writtenOff.has(name)) &&
      ('oldHosts' as const),
  ].filter((it) => it !== false);

/** Its failures are still to be played. */
export const describedOption = (heading: Heading, setup: Scenario, biller: Biller): PlanOption => {
  const context = optionContextOf(setup, biller);
  const sketch = optionSketchOf(context);
  const found = optionChangesOf(context, sketch);
  const changes =
    heading.kind === 'suggested'
      ? found
      : [...found, ...otherEditsOf(context)].map((it) => ({ ...it, reason: '' }));
  return {
    ...heading,
    caption: setup === biller.today ? todayCaptionOf(sketch) : captionOf(changes),
    setup,
    isOnVmware: context.stays,
    bill: context.bill,
    sketch,
    changes,
    conditions: optionConditionsOf(context),
    breaches: breachesOf(context),
    services: [],
    results: {},
  };
};

export function* withResult(option: PlanOption, failure: FailureKind, cache: PlayCache): Work<PlanOption> {
  const { rows, plays } = yield* cache.played(option.setup, failure);
  return {
    ...option,
    services: rows,
    results: { ...option.results, [failure]: optionResultOf(columnOf(failure, rows, plays), option.setup) },
  };
}

export function* withAllResults(unplayed: PlanOption, cache: PlayCache): Work<PlanOption> {
  let option = unplayed;
  for (const failure of FAILURE_KINDS) option = yield* withResult(option, failure, cache);
  return option;
}
