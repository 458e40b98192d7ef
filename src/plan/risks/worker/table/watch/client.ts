/** Opens a session of the pool that plays one failure of the table. */
import type { ShowQuestion, WhatIf } from '../../../../../simulation/protocol/what-if.ts';
import { openWhatIf } from '../../../../../simulation/what-if/client.ts';
import type { WatchQuestions } from '../../../model/table/watch-questions.ts';

export const startWatching = (): WhatIf<WatchQuestions & ShowQuestion> => openWhatIf('watchTable');
