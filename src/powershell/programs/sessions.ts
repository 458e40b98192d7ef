/** Enter-PSSession and Exit-PSSession, which change the computer that the shell is on. */
import { sessionHost } from '../connection/computers.ts';
import { cmdlet } from '../connection/definitions.ts';
import { Interrupted, ShellError } from '../language/errors.ts';
import { isLocalComputer } from '../language/host.ts';
import { CREDENTIAL } from '../vmm/define.ts';

const module = 'Microsoft.PowerShell.Core';

const enter = cmdlet({
  name: 'Enter-PSSession',
  aliases: ['etsn'],
  module,
  summary: 'Puts the prompt on a host or on the VMM server. Unlike in Windows, variables and functions stay.',
  example: 'Enter-PSSession HVNODE02',
  parameters: {
    ComputerName: {
      type: 'string',
      position: 0,
      mandatory: true,
      aliases: ['Cn'],
      pipeline: 'value',
      completes: 'hosts',
    },
    ...CREDENTIAL,
  },
  outputs: [],
  async run({ ComputerName }, { context: c, computer }) {
    const name = (isLocalComputer(ComputerName) && computer) || ComputerName;
    // A failure ends the whole input: the following commands are meant for that computer, and must not act on the
    // current one.
    const host = await sessionHost(c, name).catch((error: unknown) => {
      throw error instanceof ShellError ? new Interrupted(error.message) : error;
    });
    c.whereabouts.enter(host);
  },
});

const exit = cmdlet({
  name: 'Exit-PSSession',
  aliases: ['exsn'],
  module,
  summary: 'Takes the prompt back to the computer that it came from, and at last to the VMM server.',
  example: 'Exit-PSSession',
  parameters: {},
  outputs: [],
  run: (_, call) => call.context.whereabouts.exit(),
});

export const SESSION_CMDLETS = [enter, exit];
