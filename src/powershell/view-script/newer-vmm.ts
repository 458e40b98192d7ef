/**
 * Turns a script for VMM 2008 into one for VMM 2012 and later, which renamed its cmdlets. The old names now belong to the
 * Hyper-V module, whose parameters differ, so an old script would not run.
 */
import { LATER_PARAMETERS, laterCmdlet } from '../../simulation/domain/terms/vmm-names.ts';
import type { ScriptPart } from './script.ts';

/** The cmdlets of VMM, by their nouns. The script of a rolling update has those of other modules between them. */
const OF_VMM =
  /\b[A-Z][A-Za-z]+-(VM|Virtual|Library|Template|HardwareProfile|GuestOSProfile|OperatingSystem|ISO|Job|PROTip|V2V|Certificate)\w*/g;

const renamed = (code: string, sizeParameter: string): string =>
  code
    .replaceAll(OF_VMM, (name) => laterCmdlet(name))
    .replaceAll(
      / -([A-Z]\w+)/g,
      (_, name: string) => ` -${name === 'Size' ? sizeParameter : (LATER_PARAMETERS[name] ?? name)}`,
    );

/** Renames the cmdlets and parameters of a line. Quoted names are the user's, and stay unchanged. */
const lineFor = (line: string): string => {
  if (line.startsWith('#')) return line;
  const size = line.startsWith('Expand-') ? 'VirtualHardDiskSizeGB' : 'VirtualHardDiskSizeMB';
  return line
    .split(/('(?:[^']|'')*')/)
    .map((piece, i) => (i % 2 === 0 ? renamed(piece, size) : piece))
    .join('');
};

export const forNewerVmm = (part: ScriptPart): ScriptPart =>
  part.shell === 'vmm' ? { ...part, lines: part.lines.map(lineFor) } : part;
