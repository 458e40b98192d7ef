/**
 * diskpart, for drive letters only. The actions that present and extend a LUN already include its other work on the
 * disk.
 */
import { LETTERS } from '../../simulation/domain/storage/drive-letters.ts';
import { invalidClusterArgument, clusterObjectNotFound } from '../cluster/items.ts';
import type { Connection } from '../connection/connection.ts';
import { program } from '../connection/definitions.ts';
import type { ApiRecord } from '../connection/records.ts';
import { NotSimulated } from '../language/errors.ts';
import { localHost, consoleTableLines } from './arguments.ts';

type Step =
  | { kind: 'list' }
  | { kind: 'select'; volume: string }
  | { kind: 'assign'; letter: string }
  | { kind: 'remove'; letter: string | undefined };

const stepOf = (line: string): Step[] => {
  const words = line.trim().toUpperCase().replaceAll(/\s+/g, ' ');
  if (/^(REM( .*)?|RESCAN|EXIT|)$/.test(words)) return [];
  if (/^LIST VOL(UME)?$/.test(words)) return [{ kind: 'list' }];
  const [, volume] = /^SEL(?:ECT)? VOL(?:UME)?[ =](\d+|[A-Z]):?$/.exec(words) ?? [];
  if (volume) return [{ kind: 'select', volume }];
  const [, letter] = /^ASSIGN LETTER[ =]([A-Z]):?$/.exec(words) ?? [];
  if (letter) return [{ kind: 'assign', letter }];
  const removal = /^REMOVE(?: LETTER[ =]([A-Z]):?)?$/.exec(words);
  if (removal) return [{ kind: 'remove', letter: removal[1] }];
  throw new NotSimulated(
    `'${line.trim()}' is not simulated in diskpart, only list volume, select volume, assign letter and remove. The actions of the Storage view format and extend a LUN.`,
  );
};

const stepsOf = (args: readonly unknown[], lines: readonly string[]): Step[] => {
  if (args.length > 0)
    throw new NotSimulated(
      'The arguments of diskpart are not simulated. Put its commands on the following lines, or pipe them to it.',
    );
  return lines.flatMap(stepOf);
};

type Lun = ApiRecord<'luns'>;

const volumesOn = async (c: Connection, { id }: ApiRecord<'hosts'>): Promise<Lun[]> =>
  (await c.list('luns')).filter(
    (lun) =>
      !lun.passThrough &&
      ((lun.mountedOn ?? lun.reservedBy) === id || lun.access.some(({ host }) => host === id)),
  );

const listing = (volumes: readonly Lun[]): string[] =>
  consoleTableLines(
    ['Volume ###', 'Ltr', 'Label', 'Size'],
    volumes.map(({ letter, name, sizeMB }, i) => [`Volume ${i}`, letter ?? '', name, `${sizeMB} MB`]),
  );

const changeLetter = async (
  c: Connection,
  lun: Lun | undefined,
  step: Step & { kind: 'assign' | 'remove' },
) => {
  if (!lun) throw invalidClusterArgument('No volume is selected. Use select volume first.');
  if (step.kind === 'remove' && step.letter !== undefined && step.letter !== lun.letter)
    throw invalidClusterArgument(`${lun.name} does not have the drive letter ${step.letter}.`);
  if (step.kind === 'assign' && !LETTERS.includes(step.letter))
    throw invalidClusterArgument(
      `The drive letter ${step.letter} belongs to a drive of the host. Choose one from ${LETTERS[0]} to Z.`,
    );
  await c.act('changeDriveLetter', { lun: lun.id, letter: step.kind === 'assign' ? step.letter : null });
};

export const diskpart = program({
  name: 'diskpart',
  summary: 'Lists the volumes on LUNs of the host on which it runs, and changes their drive letters.',
  example: "Invoke-Command -ComputerName HVNODE01 { 'list volume' | diskpart }",
  readsUntil: 'exit',
  check: (args, lines) => void stepsOf(args, lines),
  run: async (args, call, lines) => {
    const c = call.context;
    const [steps, host] = [stepsOf(args, lines), await localHost(call, 'diskpart')];
    let selected: Lun['id'] | undefined;
    for (const step of steps) {
      const volumes = await volumesOn(c, host);
      if (step.kind === 'list') await call.write(listing(volumes));
      else if (step.kind === 'select') {
        selected = volumes.find(({ letter }, i) => step.volume === letter || step.volume === `${i}`)?.id;
        if (!selected) throw clusterObjectNotFound(`${host.name} has no volume ${step.volume}.`, step.volume);
      } else {
        await changeLetter(
          c,
          volumes.find(({ id }) => id === selected),
          step,
        );
        await call.write(`DiskPart ${step.kind === 'assign' ? 'assigned' : 'removed'} the drive letter.`);
      }
    }
    return 0;
  },
});
