/** Opens a session of the pool that plays one failure of an analysis. */
import type { WhatIf } from '../../../../simulation/protocol/what-if.ts';
import { openWhatIf } from '../../../../simulation/what-if/client.ts';

export const startWatching = (): WhatIf => openWhatIf('watch');
