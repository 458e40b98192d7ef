/** The warnings that a learner gets: states that Windows shows, without their causes and repairs. */
import { warningRowOf, type Warning } from '../../../simulation/domain/diagnosis/warnings.ts';

export const redactWarnings = (warnings: readonly Warning[]): Warning[] =>
  warnings.flatMap((warning) => {
    const mask = warningRowOf(warning).inDrill;
    const seen = mask === 'hidden' ? null : mask === 'shown' ? {} : mask(warning);
    return seen === null
      ? []
      : [
          {
            ...warning,
            ...seen,
            causes: [],
            repairs: [],
            isRepaired: undefined,
            keepsCopiesOf: undefined,
          } as Warning,
        ];
  });
