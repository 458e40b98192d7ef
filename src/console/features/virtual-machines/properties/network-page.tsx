/** Network adapters and their MAC addresses. */
import { MAX_ADAPTERS } from '../../../../simulation/domain/machines/mac-addresses.ts';
import type { AdapterSettings, MacType } from '../../../../simulation/domain/machines/vm-devices.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { FormRow } from '../../../ui/controls/form-row.tsx';
import type { PropertiesPageProps } from './draft.ts';
import { ChoiceRow, labeledChoicesOf, FlagRow } from './rows.tsx';

const NEW_ADAPTER: AdapterSettings = {
  macType: 'static',
  mac: null,
  dhcpReservation: false,
  connected: true,
};
const MAC_TYPES: Record<MacType, string> = { static: 'Static', dynamic: 'Dynamic' };

const HINTS: Record<MacType, string> = {
  static: 'The address stays the same on every host.',
  dynamic:
    'The host on which the virtual machine starts assigns the address, so a failover changes it. A Linux guest loses its network settings with each new address.',
};

export function NetworkPage({ values: { adapters }, options, change, problemAt }: PropertiesPageProps) {
  const lock = options.locks.adapters;
  const isLocked = lock !== undefined;
  return (
    <>
      {isLocked && <p className="ui-muted">{lock}</p>}
      {adapters.map((adapter, place) => (
        // oxlint-disable-next-line react/no-array-index-key -- an adapter is known by its place, and its address can be edited
        <fieldset key={place} className="vm-properties-rows">
          <legend>Network adapter {place + 1}</legend>
          <Adapter
            adapter={adapter}
            isLocked={isLocked}
            problem={problemAt(`adapters.${place}.mac`)}
            onChange={(part) => change({ adapters: adapters.with(place, { ...adapter, ...part }) })}
          />
          {adapters.length > 1 && (
            <p>
              <Button
                icon="remove"
                disabled={isLocked}
                onClick={() => change({ adapters: adapters.toSpliced(place, 1) })}
              >
                Remove adapter {place + 1}
              </Button>
            </p>
          )}
        </fieldset>
      ))}
      <p>
        <Button
          icon="add"
          disabled={isLocked || adapters.length === MAX_ADAPTERS}
          onClick={() => change({ adapters: [...adapters, NEW_ADAPTER] })}
        >
          Add network adapter
        </Button>
      </p>
    </>
  );
}

type AdapterProps = {
  adapter: AdapterSettings;
  isLocked: boolean;
  problem: string | undefined;
  onChange: (part: Partial<AdapterSettings>) => void;
};

function Adapter({
  adapter: { macType, mac, dhcpReservation, connected },
  isLocked,
  problem,
  onChange,
}: AdapterProps) {
  return (
    <>
      <FlagRow label="Connected" value={connected} onChange={(isOn) => onChange({ connected: isOn })} />
      <ChoiceRow
        label="MAC address type"
        value={macType}
        choices={labeledChoicesOf(MAC_TYPES)}
        lock={isLocked ? HINTS[macType] : undefined}
        hint={HINTS[macType]}
        onChange={(type) => onChange({ macType: type })}
      />
      <FormRow label="MAC address" problem={problem}>
        {(control) => (
          <input
            {...control}
            spellCheck={false}
            autoComplete="off"
            placeholder={macType === 'static' ? 'Assigned from the pool' : 'Assigned by the host'}
            disabled={isLocked || macType === 'dynamic'}
            value={mac ?? ''}
            onChange={({ target }) => onChange({ mac: target.value === '' ? null : target.value })}
          />
        )}
      </FormRow>
      <FlagRow
        label="DHCP reservation"
        value={dhcpReservation}
        hint="The IP address of the guest is reserved for this MAC address, and is lost if that changes."
        onChange={(isOn) => onChange({ dhcpReservation: isOn })}
      />
    </>
  );
}
