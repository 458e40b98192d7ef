/** Helpers that the host setup cmdlets share. */
import { hostOs } from '../../simulation/domain/versions/cluster-os.ts';
import { forEach } from '../cluster/acting.ts';
import type { ApiRecord } from '../connection/records.ts';
import { needs } from '../connection/versions.ts';
import { NotSimulated, ShellError } from '../language/errors.ts';
import { COMPUTER_NAME, windowsHost, type ProgramCall } from '../programs/arguments.ts';

export type Host = ApiRecord<'hosts'>;

export const CimSession = { ...COMPUTER_NAME, aliases: ['Session'] } as const;

export const failure = (message: string, target: string): ShellError =>
  new ShellError(message, { category: 'InvalidOperation', target });

/**
 * Runs `work` on each named host, or on the current one. It requires the `drain` capability, because these modules came
 * with the same Windows version.
 */
export const onHosts = (
  call: ProgramCall,
  names: string | readonly string[] | undefined,
  work: (host: Host) => Promise<void>,
) =>
  forEach(call, [names ?? '.'].flat(), async (name) => {
    if (names === undefined && call.computer === null)
      throw new NotSimulated(
        'This command must run on a host. Put it in Invoke-Command -ComputerName HOST { … }, or go to a host with Enter-PSSession.',
      );
    const host = await windowsHost(call, 'This command', name);
    const cluster = host.cluster && (await call.context.table('clusters')).get(host.cluster);
    needs(
      'This command',
      'drain',
      { name: host.name, os: hostOs(host, cluster) },
      'Use the actions of the console.',
    );
    await work(host);
  });
