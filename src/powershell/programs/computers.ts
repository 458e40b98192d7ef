/** Restarts and shuts down hosts. */
import { SECOND } from '../../simulation/domain/units.ts';
import { forEach } from '../cluster/acting.ts';
import { cmdlet, program } from '../connection/definitions.ts';
import type { ApiRecord } from '../connection/records.ts';
import { ShellError } from '../language/errors.ts';
import { CREDENTIAL } from '../vmm/define.ts';
import { COMPUTER_NAME, localHost, windowsHost, type ProgramCall } from './arguments.ts';
import { testConnection, testNetConnection } from './ping.ts';

const module = 'Microsoft.PowerShell.Management';

const ENDING = {
  ComputerName: { ...COMPUTER_NAME, position: 0, pipeline: 'both' },
  Force: { type: 'switch', help: 'Always applies.' },
  Protocol: { type: 'string', values: ['DCOM', 'WSMan'] },
  ...CREDENTIAL,
} as const;

/** Restarts or shuts down hosts. Returns the records, from before the action, of those that have begun to go down. */
async function end(
  call: ProgramCall,
  action: 'restartHost' | 'shutDownHost',
  names: readonly string[] = ['.'],
) {
  const hosts: ApiRecord<'hosts'>[] = [];
  await forEach(call, names, async (name) => {
    const host = await windowsHost(
      call,
      action === 'restartHost' ? 'Restart-Computer' : 'Stop-Computer',
      name,
    );
    if (!(await call.shouldProcess(host.name))) return;
    await call.context.act(action, { host: host.id });
    hosts.push(host);
  });
  return hosts;
}

const restart = cmdlet({
  name: 'Restart-Computer',
  module,
  summary: 'Restarts hosts. It returns at once, unless -Wait is given.',
  example: 'Restart-Computer HVNODE02 -Wait -Force',
  parameters: {
    ...ENDING,
    Wait: {
      type: 'switch',
      help: 'Waits until Windows runs again. The node joins its cluster a little later.',
    },
    Timeout: {
      type: 'integer',
      aliases: ['TimeoutSec'],
      range: [-1, 2 ** 31 - 1],
      help: 'The maximum wait in seconds.',
    },
    For: {
      type: 'string',
      values: ['Wmi', 'WinRM', 'PowerShell'],
      help: 'All three respond at the same time.',
    },
    Delay: { type: 'integer', help: 'Has no effect.' },
  },
  changes: true,
  outputs: [],
  async run({ ComputerName, Wait, Timeout = -1 }, call) {
    const c = call.context;
    const hosts = await end(call, 'restartHost', ComputerName);
    if (!Wait) return;
    if (hosts.some(({ name }) => name === call.computer))
      await call.warning(
        `In Windows, ${call.computer} cannot wait for its own restart. Run such a script on another computer.`,
      );
    const deadline = Timeout === -1 ? undefined : (await c.now()) + Timeout * SECOND;
    await forEach(call, hosts, async ({ id, name, power: before }) => {
      const isBack = async () => {
        const power = (await c.table('hosts')).get(id)?.power;
        return power?.kind === 'on' && power.since > before.since;
      };
      if (
        await c.until(
          `${name} to restart`,
          isBack,
          deadline === undefined ? undefined : deadline - (await c.now()),
        )
      )
        return;
      throw new ShellError(
        `The computer ${name} did not finish restarting within the specified time-out period.`,
        {
          category: 'OperationTimeout',
          id: 'RestartComputerTimeout',
          target: name,
        },
      );
    });
  },
});

const stop = cmdlet({
  name: 'Stop-Computer',
  module,
  summary: 'Shuts hosts down, and returns at once.',
  example: 'Stop-Computer HVNODE02 -Force',
  parameters: ENDING,
  changes: true,
  outputs: [],
  run: async ({ ComputerName }, call) => {
    await end(call, 'shutDownHost', ComputerName);
  },
});

const hostname = program({
  name: 'hostname',
  summary: 'Prints the name of the host on which it runs.',
  example: 'Invoke-Command -ComputerName HVNODE01 { hostname }',
  async run(_, call) {
    await call.write((await localHost(call, 'hostname')).name);
    return 0;
  },
});

export const COMPUTER_COMMANDS = [restart, stop, testConnection, testNetConnection, hostname];
