/** The cmdlets of PowerShell itself. */
import type { Command } from '../language/cmdlet.ts';
import { EXPORTING } from './export.ts';
import { FILES } from './files.ts';
import { FILTERS } from './filters.ts';
import { FORMATTING } from './format.ts';
import { convertToHtml } from './html.ts';
import { MEASURE } from './measure.ts';
import { OBJECTS } from './objects.ts';
import { REMOTING } from './remoting.ts';
import { REPORTING } from './reports.ts';
import { SELECT } from './select.ts';
import { SORTING } from './sort.ts';
import { TIME } from './time.ts';
import { TOOLS } from './tools.ts';
import { WRITING } from './write.ts';

export const GENERAL_COMMANDS: readonly Command<unknown>[] = [
  ...FILTERS,
  SELECT,
  ...SORTING,
  MEASURE,
  ...FORMATTING,
  ...WRITING,
  ...EXPORTING,
  ...TIME,
  ...OBJECTS,
  ...REMOTING,
  ...FILES,
  ...REPORTING,
  ...TOOLS,
  convertToHtml,
];
