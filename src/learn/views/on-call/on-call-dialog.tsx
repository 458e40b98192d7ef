/** The "On call" dialog: the user chooses a datacenter and a night, then starts it or sends it to a class. */
import { useId, useState, type ReactNode } from 'react';
import { useOpening, type OpenOther } from '../../../console/api-hooks/opening.ts';
import { Button } from '../../../console/ui/controls/button.tsx';
import { Dialog } from '../../../console/ui/layout/dialog.tsx';
import { FormProblem, FormRow } from '../../../console/ui/controls/form-row.tsx';
import { lastDatacenter, nextNight, nightIn, rememberNight, type NightChoice } from './next-night.ts';
import './on-call.css';

type OnCallDialogProps = {
  /** The datacenter of the last night is preselected, or else the first. */
  datacenters: readonly { id: string; name: string }[];
  begin: OpenOther<NightChoice>;
  /** Renders the controls that send a night to a class. */
  share: (choice: NightChoice) => ReactNode;
  onClose: () => void;
};

export function OnCallDialog({ datacenters, begin, share, onClose }: OnCallDialogProps) {
  const form = useId();
  const [datacenter, setDatacenter] = useState(() => lastDatacenter(datacenters));
  const [typed, setTyped] = useState(() => String(nextNight()));
  const [asked, setAsked] = useState<'begin' | 'share' | null>(null);
  const night = nightIn(typed);
  const { start, problem, isLost, isPending } = useOpening(begin, () => {
    if (night !== null) rememberNight({ datacenter, night });
    onClose();
  });
  const submit = () => {
    setAsked('begin');
    if (night !== null && !isPending) void start({ datacenter, night });
  };
  const label = isLost ? 'Begin the night anyway' : `Begin night ${night ?? ''}`;
  return (
    <Dialog
      title="On call"
      open
      onClose={onClose}
      description="One to three hidden faults take virtual machines down. Find them, and compare your downtime with that of the recovery plan."
      buttons={
        <>
          <Button onClick={onClose}>Close</Button>
          <Button onClick={() => setAsked('share')}>Send to a class…</Button>
          {/* oxlint-disable-next-line jsx-a11y/no-autofocus -- Enter begins the next night */}
          <Button submit form={form} look="primary" autoFocus aria-disabled={isPending}>
            {isPending ? 'Preparing the night…' : label}
          </Button>
        </>
      }
    >
      <form
        id={form}
        className="on-call"
        aria-label="On call"
        noValidate
        onChange={(event) => {
          // Hides the change from the dialog, because these choices are not a draft that closing it would lose.
          event.stopPropagation();
          setAsked(null);
        }}
        onSubmit={(event) => {
          event.preventDefault();
          submit();
        }}
      >
        <FormRow label="Datacenter">
          {(control) => (
            <select {...control} value={datacenter} onChange={(event) => setDatacenter(event.target.value)}>
              {datacenters.map(({ id, name }) => (
                <option key={id} value={id}>
                  {name}
                </option>
              ))}
            </select>
          )}
        </FormRow>
        <FormRow
          label="Night"
          hint="The same number always gives the same night."
          problem={asked && night === null ? 'Enter a whole number from 1 to 999999.' : undefined}
        >
          {(control) => (
            <input
              {...control}
              inputMode="numeric"
              autoComplete="off"
              value={typed}
              onChange={(event) => setTyped(event.target.value)}
            />
          )}
        </FormRow>
        {asked === 'begin' && night !== null && !isPending && problem !== null && (
          <FormProblem>{problem}</FormProblem>
        )}
      </form>
      {asked === 'share' && night !== null && share({ datacenter, night })}
    </Dialog>
  );
}
