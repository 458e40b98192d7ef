/** The cmdlets for initial replication, which sends the first copy to the replica. */
import { LONGEST_DELAY_MS } from '../../../simulation/domain/replica/replica.ts';
import { BY, replicaCmdlet, runActionsAt, eachReplica, invalid } from './ends.ts';
import { hyperVCmdlet, AS_JOB } from '../define.ts';
import { cmdletAction } from '../../vmm/change.ts';

const MEDIA = { type: 'string', help: 'A folder on external media. It is not stored.' } as const;

const start = replicaCmdlet(
  {
    name: 'Start-VMInitialReplication',
    summary:
      'Sends the first copy of a virtual machine over the network or to external media, now or at a set time.',
  },
  { DestinationPath: MEDIA, InitialReplicationStartTime: { type: 'date' } },
  async ({ id: vm, name }, { DestinationPath: path, InitialReplicationStartTime: time }, { call }) => {
    const delayMs = time ? Math.round(time.ms - (await call.context.date())) : 0;
    if (delayMs < 0 || delayMs > LONGEST_DELAY_MS)
      throw invalid(
        'The start time must be within the next 7 days. Get-Date shows the simulated time.',
        name,
      );
    return [
      'Primary',
      cmdletAction(name, 'startInitialReplication', {
        vm,
        ...(delayMs > 0 && { delayMs }),
        ...(path !== undefined && { onMedia: true }),
      }),
    ];
  },
);

const importCopy = hyperVCmdlet({
  name: 'Import-VMInitialReplication',
  // This is the spelling in Microsoft's replication guide.
  aliases: ['Import-VMInitialReplica'],
  summary: 'Reads the first copy of a virtual machine from external media, at the replica.',
  example: String.raw`Import-VMInitialReplication SQL01 E:\Replica`,
  parameters: { ...BY, Path: { ...MEDIA, position: 1, mandatory: true }, ...AS_JOB },
  changes: true,
  run: (args, call) =>
    eachReplica(call, args, async (found) => {
      const [c, { id: vm, name }] = [call.context, found.vm];
      const actions = [cmdletAction(name, 'importInitialReplica', { vm })];
      const result = await runActionsAt(call, args, found, { end: 'Replica', actions });
      const hasStopped = async () => {
        const replica = (await c.table('vms')).get(vm)?.replica;
        return replica?.firstCopy?.step !== 'importing' || replica.trouble !== 'firstCopy';
      };
      if (!args.AsJob) await c.until(name, hasStopped);
      return result;
    }),
});

export const FIRST_COPY_CMDLETS = [start, importCopy];
