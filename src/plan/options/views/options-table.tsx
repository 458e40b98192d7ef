/** The options side by side, each with what it adds, misses and costs. On a phone, each is a card. */
import type { ReactNode } from 'react';
import { type OptionComparison, bestIn, missedBy } from '../model/comparison.ts';
import type { PlanOption, OptionResult } from '../model/option.ts';
import { standingOf, resultTipOf, verdictOfOption, allowedRangeText } from '../model/text.ts';
import { ColumnSketch, hasSecondSiteIn } from './sketch.tsx';
import {
  type FailureKind,
  FAILURE_LABELS,
  FAILURE_KINDS,
  FAILURE_CLASSES,
} from '../../../simulation/domain/failures/strike.ts';
import { Outcome } from '../../risks/views/table/outcome.tsx';
import { amountText } from '../../../simulation/domain/business-figures/amount-text.ts';
import { priceRangeText } from '../model/questions/text.ts';
import { termText } from '../../../simulation/domain/business-figures/plan-text.ts';
import './options.css';

type Props = {
  comparison: OptionComparison;
  newOption: ReactNode;
  onOpen: (option: PlanOption) => void;
  onWatch: (option: PlanOption, result: OptionResult) => void;
};

type PartProps = Props & { option: PlanOption };

function Heading({ option, comparison, onOpen }: PartProps) {
  return (
    <>
      <small className="option-standing">{standingOf(option, comparison)}</small>{' '}
      <button type="button" className="option-name" onClick={() => onOpen(option)}>
        {option.name}
      </button>{' '}
      <ColumnSketch sketch={option.sketch} hasSecondSite={hasSecondSiteIn(comparison.options)} />
      <small className="option-caption" title={option.caption}>
        {option.caption}
      </small>
    </>
  );
}

function ResultCell({ option, failure, comparison, onWatch }: PartProps & { failure: FailureKind }) {
  const result = option.results[failure];
  const isBest = option === bestIn(comparison) || undefined;
  if (!result)
    return (
      <td data-best={isBest} className="option-waiting">
        Playing…
      </td>
    );
  return (
    // oxlint-disable-next-line jsx-a11y/click-events-have-key-events, jsx-a11y/no-noninteractive-element-interactions -- the keyboard reaches every failure through Try it and Risks
    <td
      data-best={isBest}
      data-playable={result.isPlayable || undefined}
      title={resultTipOf(result)}
      onClick={() => result.isPlayable && onWatch(option, result)}
    >
      <Outcome cell={result.cell} marksMet />
    </td>
  );
}

function Total({ option, comparison }: PartProps) {
  const [{ bill, key }, { options, currency, inquiry }] = [option, comparison];
  const range = inquiry?.questions.length ? inquiry.ranges[key] : undefined;
  const width = (amount: number) => ({
    width: `${(100 * amount) / Math.max(1, ...options.map((it) => it.bill.total))}%`,
  });
  return (
    <>
      <b className="option-total">{amountText(bill.total, currency)}</b>{' '}
      {range && range.low < range.high && <small>{priceRangeText(range, currency)}</small>}
      <span className="option-bar">
        <i style={width(bill.now)} />
        <i style={width(bill.total - bill.now)} />
      </span>
      <small className="option-verdict" data-over={missedBy(option).length > 0 || undefined}>
        {verdictOfOption(option)}
      </small>
    </>
  );
}

function FailureHeading({ failure, comparison }: Pick<Props, 'comparison'> & { failure: FailureKind }) {
  const allowed = allowedRangeText(comparison.options[0].services, failure);
  return (
    <th scope="row">
      {FAILURE_LABELS[failure]}{' '}
      <small>
        {comparison.options[0].services.length > 0 && `${allowed}${allowed === 'Any' ? ' time' : ''} allowed`}
      </small>
    </th>
  );
}

const PAYMENTS = [
  { label: 'Now', key: 'now' },
  { label: 'Each year', key: 'perYear' },
] as const;

const CLASSES = Map.groupBy(FAILURE_KINDS, (it) => FAILURE_CLASSES[it]);

export function OptionsTable(props: Props) {
  const { comparison, newOption } = props;
  const { options, currency } = comparison;
  const cells = (contentOf: (option: PlanOption) => ReactNode) =>
    options.map((option) => (
      <td key={option.key} data-best={option === bestIn(comparison) || undefined}>
        {contentOf(option)}
      </td>
    ));
  return (
    <div className="options-scroller">
      <table
        className="options"
        aria-label="Options"
        style={{ minWidth: 214 + 136 * options.length, maxWidth: 214 + 230 * Math.max(4, options.length) }}
      >
        <colgroup>
          <col width={62} />
          <col width={152} />
        </colgroup>
        <thead>
          <tr>
            <td colSpan={2}>
              {newOption}
              <p className="option-keys">
                <span>
                  <i /> Owned
                </span>{' '}
                <span>
                  <i data-new /> To buy
                </span>
              </p>
              <small>Simulated; ~ assumed</small>
            </td>
            {options.map((option) => (
              <th key={option.key} scope="col" data-best={option === bestIn(comparison) || undefined}>
                <Heading {...props} option={option} />
              </th>
            ))}
          </tr>
        </thead>
        {Array.from(CLASSES, ([name, failures]) => (
          <tbody key={name}>
            {failures.map((failure, i) => (
              <tr key={failure}>
                {i === 0 && (
                  <th scope="rowgroup" rowSpan={failures.length}>
                    {name}
                  </th>
                )}
                <FailureHeading {...{ failure, comparison }} />
                {options.map((option) => (
                  <ResultCell key={option.key} {...props} {...{ option, failure }} />
                ))}
              </tr>
            ))}
          </tbody>
        ))}
        <tfoot>
          {PAYMENTS.map(({ label, key }) => (
            <tr key={key}>
              <th scope="row" colSpan={2}>
                <i className="option-key" data-part={key} /> {label}
              </th>
              {cells(({ bill }) => amountText(bill[key], currency))}
            </tr>
          ))}
          <tr>
            <th scope="row" colSpan={2}>
              <b>In {termText(comparison)}</b>
            </th>
            {cells((option) => (
              <Total {...props} option={option} />
            ))}
          </tr>
        </tfoot>
      </table>
    </div>
  );
}

export function OptionCards(props: Props) {
  const { comparison, newOption } = props;
  const best = bestIn(comparison);
  return (
    <div className="option-cards">
      {comparison.options
        .toSorted((a, b) => Number(b === best) - Number(a === best))
        .map((option) => (
          <section key={option.key} aria-label={option.name} data-best={option === best || undefined}>
            <div>
              <Heading {...props} option={option} />
            </div>
            <div>
              <small>In {termText(comparison)}</small> <Total {...props} option={option} />
              {PAYMENTS.map(({ label, key }) => (
                <small key={key}>
                  {label}: {amountText(option.bill[key], comparison.currency)}
                </small>
              ))}
            </div>
            <table className="options">
              <tbody>
                {FAILURE_KINDS.map((failure) => (
                  <tr key={failure}>
                    <FailureHeading {...{ failure, comparison }} />
                    <ResultCell {...props} {...{ option, failure }} />
                  </tr>
                ))}
              </tbody>
            </table>
          </section>
        ))}
      <p>{newOption}</p>
    </div>
  );
}
