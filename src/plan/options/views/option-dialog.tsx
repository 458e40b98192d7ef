/** One option: what it changes, and its bill. */
import type { PlanOption } from '../model/option.ts';
import type { OptionComparison } from '../model/comparison.ts';
import type { Entries } from '../../bill/views/use-entries.ts';
import type { OptionActions } from './use-option-actions.ts';
import { wholeFigures } from '../../../console/ui/text/whole-figures.ts';
import { Button } from '../../../console/ui/controls/button.tsx';
import { saveList } from '../../../console/ui/grid/grid-export.ts';
import { billListOf } from '../../bill/views/bill-list.ts';
import { formatPercent } from '../../../lib/format/format.ts';
import { OptionPicture, platformOf } from './picture.tsx';
import { Dialog } from '../../../console/ui/layout/dialog.tsx';
import { EnteredText } from '../../bill/views/entered-text.tsx';
import { MAX_OPTION_NAME, billedNameOf } from '../../../simulation/domain/targets/options.ts';
import { standingOf, standingText } from '../model/text.ts';
import { BillTable } from '../../bill/views/bill-table.tsx';
import { amountText } from '../../../simulation/domain/business-figures/amount-text.ts';
import { NOT_COUNTED } from '../../bill/model/bill.ts';
import { termText } from '../../../simulation/domain/business-figures/plan-text.ts';

type Props = {
  option: PlanOption;
  comparison: OptionComparison;
  entries: Entries;
  actions: OptionActions;
  onPrint: () => void;
  onClose: () => void;
};

export function OptionChanges({ option: { changes } }: Pick<Props, 'option'>) {
  return (
    <ol className="option-changes">
      {changes.map(({ title, reason }, i) => (
        <li key={i}>
          <b>{wholeFigures(title)}</b> {reason && <span>{wholeFigures(reason)}</span>}
        </li>
      ))}
    </ol>
  );
}

function Buttons({ option, comparison, actions, onPrint, onClose }: Props) {
  const { kind, name, setup, bill } = option;
  const state = { disabled: actions.disabled !== undefined, title: actions.disabled };
  const isStored = kind === 'own' || kind === 'former';
  return (
    <>
      <span className="option-buttons-start">
        {kind === 'own' && (
          <Button icon="pencil" {...state} onClick={() => actions.edit(option)}>
            Edit
          </Button>
        )}
        <Button
          icon={kind === 'own' ? undefined : 'pencil'}
          {...state}
          onClick={() => actions.editCopy(`Copy of ${name}`, setup)}
        >
          Edit a copy
        </Button>
        {kind !== 'today' && (
          <Button icon="play" {...state} onClick={() => actions.tryIt(option)}>
            Try it
          </Button>
        )}
        <Button
          icon="export"
          onClick={() =>
            void saveList(billListOf(`${comparison.name} bill ${name}`, bill, comparison.currency))
          }
        >
          Save as CSV
        </Button>
        {isStored && (
          <Button icon="remove" {...state} onClick={() => actions.remove(name)}>
            Delete
          </Button>
        )}
      </span>
      {/* oxlint-disable-next-line jsx-a11y/no-autofocus -- the first field would raise the keyboard of a phone */}
      <Button autoFocus onClick={onClose}>
        Close
      </Button>
      {(kind !== 'today' || !comparison.isOwned) && (
        <Button {...state} onClick={() => actions.build(option)}>
          We built this
        </Button>
      )}
      <Button
        look="primary"
        disabled={!comparison.hasTargets}
        title={comparison.hasTargets ? undefined : 'A proposal needs targets.'}
        onClick={onPrint}
      >
        Print the proposal…
      </Button>
    </>
  );
}

function Changes({ option, comparison, actions }: Props) {
  const { kind, changes, sketch, isOnVmware } = option;
  const isSized =
    kind === 'suggested' &&
    sketch.sites.some(({ hosts }) => hosts.some(({ isNew, addedGB }) => isNew || addedGB > 0));
  return (
    <section aria-label="What changes">
      <h4>
        {comparison.isOwned ? 'What changes' : 'What it has'}{' '}
        {isSized && <small>Sized for {formatPercent(comparison.growthPercent / 100)} growth a year</small>}
      </h4>
      <OptionPicture option={option} platform={platformOf(option, comparison)} isNumbered />
      {kind === 'own' && comparison.renewal && (
        <label className="cost-owned">
          <input
            type="checkbox"
            checked={!isOnVmware}
            disabled={actions.disabled !== undefined}
            onChange={({ target }) => actions.setPlatform(option, !target.checked)}
          />
          Moves to Hyper-V
        </label>
      )}
      {changes.length > 0 ? <OptionChanges option={option} /> : <p className="ui-muted">Nothing changes.</p>}
    </section>
  );
}

export function OptionDialog(props: Props) {
  const { option, comparison, entries, actions, onClose } = props;
  const { name, kind, bill } = option;
  return (
    <Dialog title={name} hidesTitle topic="Options" open onClose={onClose} buttons={<Buttons {...props} />}>
      <div className="option-sheet">
        <header>
          {kind === 'own' || kind === 'former' ? (
            <EnteredText
              label="Name of the option"
              value={name}
              maxLength={MAX_OPTION_NAME}
              disabled={actions.disabled}
              onApply={(next) => actions.rename(name, next)}
            />
          ) : (
            <h3>{name}</h3>
          )}{' '}
          <b>{standingOf(option, comparison)}</b> {standingText(option, comparison)}
        </header>
        <Changes {...props} />
        <section aria-label="The bill">
          <h4>
            The bill{' '}
            <small>
              <i>Italic</i> prices are our estimates. Yours apply to{' '}
              {kind === 'own' ? 'this option only' : 'all options'}.
            </small>
          </h4>
          <BillTable
            {...entries}
            bill={bill}
            option={billedNameOf(option)}
            isOffer={kind === 'own'}
            currency={comparison.currency}
            term={termText(comparison)}
            hasOwnLines={kind !== 'former'}
          />
          {bill.byCluster && (
            <p className="ui-muted">
              Of that:{' '}
              {[...bill.byCluster.clusters, { name: 'shared', total: bill.byCluster.shared }]
                .map((it) => `${it.name} ${amountText(it.total, comparison.currency)}`)
                .join('; ')}
              .
            </p>
          )}
          <p className="ui-muted">{NOT_COUNTED}</p>
        </section>
      </div>
    </Dialog>
  );
}
