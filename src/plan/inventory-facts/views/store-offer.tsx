/** Offers the assumed backup store to a datacenter that has none, since no disaster can be judged without one. */
import { useRunAction } from '../../../console/api-hooks/run-action.tsx';
import { useAll } from '../../../console/store/hooks.tsx';
import { useReadOnly } from '../../../console/store/selectors/rows.ts';
import { LinkButton } from '../../../console/ui/controls/link-button.tsx';
import { ASSUMED_STORE } from '../../../simulation/domain/backup/stores.ts';

export function StoreOffer() {
  const [stores, runAction, readOnly] = [useAll('stores'), useRunAction(), useReadOnly()];
  if (stores.length > 0 || readOnly) return null;
  return (
    <>
      {' '}
      No backup store is known.{' '}
      <LinkButton onClick={() => void runAction('addBackupStore', ASSUMED_STORE)}>
        Assume a nightly one outside
      </LinkButton>
    </>
  );
}

/** Lets the user confirm each store that was assumed. */
export function AssumedStores() {
  const [stores, runAction, readOnly] = [useAll('stores'), useRunAction(), useReadOnly()];
  return stores
    .filter(({ assumed }) => assumed && !readOnly)
    .map(({ id, name }) => (
      <p key={id}>
        <LinkButton onClick={() => void runAction('changeBackupStore', { store: id, assumed: false })}>
          Confirm the backup store “{name}”
        </LinkButton>
      </p>
    ));
}
