/** Opens a session of the pool that plays one failure of an analysis. */
import type { WhatIf } from '../../../protocol/what-if.ts';
import { openWhatIf } from '../../what-if/client.ts';

export const startWatching = (): WhatIf => openWhatIf('watch');
