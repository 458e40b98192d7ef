import type { FailureKind } from '../../simulation/domain/failures/strike.ts';
import type { IconName } from '../../console/ui/controls/icons.tsx';

export const FAILURE_ICONS: Record<FailureKind, IconName> = {
  host: 'host',
  storage: 'array',
  patching: 'settings',
  array: 'lun',
  site: 'fire',
  ransomware: 'lock',
};
