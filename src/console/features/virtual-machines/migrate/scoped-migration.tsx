/** Switches the Migrate dialog between a migration inside the cluster and a move with the files. */
import { useState, type ReactNode } from 'react';
import type { VmId } from '../../../../simulation/domain/ids.ts';
import { useOpeningState } from '../../../store/hooks.tsx';
import { MoveDialog } from './move-dialog.tsx';
import { MoveScope, type MigrationScope } from './move-scope.tsx';

type ScopedMigrationProps = {
  vms: readonly VmId[];
  /** The default is `node`, or `host` for a virtual machine that is not highly available. */
  scope?: MigrationScope | undefined;
  onClose: () => void;
  /** Renders the dialog for a migration to another node, with the scope selector at its top. */
  children: (scopes: ReactNode) => ReactNode;
};

export function ScopedMigration({ vms, scope: first, onClose, children }: ScopedMigrationProps) {
  const [vm] = vms;
  const { tables } = useOpeningState();
  const [defaultScope] = useState<MigrationScope>(
    () => first ?? (tables.vms.get(vm)?.group ? 'node' : 'host'),
  );
  const [chosen, choose] = useState<MigrationScope | null>(null);
  if (vms.length > 1) return children(null);
  const scope = chosen ?? defaultScope;
  const scopes = <MoveScope vm={vm} scope={scope} hasFocus={chosen !== null} onChoose={choose} />;
  if (scope === 'node') return children(scopes);
  return <MoveDialog key={scope} vm={vm} toHost={scope === 'host'} scopes={scopes} onClose={onClose} />;
}
