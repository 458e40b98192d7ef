/** A prompt without a datacenter. Its cmdlets do the same as the functions of scripts/powershell/stand-ins.ps1. */
import { GENERAL_COMMANDS } from '../../general/general.ts';
import { definitionsFor, type Command } from '../cmdlet.ts';
import { toInteger } from '../convert.ts';
import { ShellError } from '../errors.ts';
import type { InterpreterHost, Stream } from '../host.ts';
import { Interpreter, type InterpreterResult } from '../interpreter.ts';
import { enumType, TimeSpan, type Value } from '../values.ts';
import { typed } from '../values/numbers.ts';
import { hasWildcard, wildcard } from '../wildcard.ts';

type Machine = {
  name: string;
  state: 'Running' | 'Off' | 'Saved';
  node: string;
  gb: number;
  cpus: number;
  tags: string[];
};

/** `log`: the changes that cmdlets have made. */
export type World = { machines: Machine[]; log: string[] };

export const { cmdlet, objectType, program } = definitionsFor<World>();

const STATE = enumType('VmState', { Running: 2, Off: 3, Saved: 6 });

const NODE = objectType<string>({ name: 'Node', text: (name) => name, properties: { Name: (name) => name } });

const VM = objectType<Machine>({
  name: 'Vm',
  module: 'Lab',
  reference: { kind: 'vm', id: (it) => it.name },
  text: (it) => it.name,
  properties: {
    Name: (it) => it.name,
    State: (it) => STATE.of(it.state),
    OwnerNode: (it) => Promise.resolve(NODE.of(it.node)),
    MemoryAssigned: (it) => typed('Int64', it.gb * 2 ** 30),
    ProcessorCount: { get: (it) => it.cpus, set: (it, value) => void (it.cpus = toInteger(value)) },
    Uptime: (it) => new TimeSpan(it.state === 'Running' ? it.cpus * 25_500_000 : 0),
    Tags: (it) => it.tags,
  },
});

const DESCRIBED = { module: 'Lab', summary: '', example: '' };

const STAND_INS = [
  cmdlet({
    ...DESCRIBED,
    name: 'Get-VM',
    parameters: {
      Name: { type: 'string', list: true, position: 0, aliases: ['VMName'] },
      ComputerName: { type: 'string', list: true },
      CpuCount: { type: 'integer' },
    },
    lacking: [{ name: 'Id', aliases: [] }],
    outputs: [VM],
    async run({ Name = ['*'], ComputerName, CpuCount }, call) {
      for (const name of Name) {
        const matches = wildcard(name);
        const found = call.context.machines.filter(
          (it) =>
            matches(it.name) &&
            (ComputerName?.includes(it.node) ?? true) &&
            it.cpus === (CpuCount ?? it.cpus),
        );
        if (found.length === 0 && !hasWildcard(name))
          await call.error(
            new ShellError(`No virtual machine is named ${name}.`, {
              category: 'ObjectNotFound',
              target: name,
            }),
          );
        await call.write(found.map((it) => VM.of(it)));
      }
    },
  }),
  cmdlet({
    ...DESCRIBED,
    name: 'Get-ClusterNode',
    parameters: {},
    outputs: [NODE],
    run: () => ['HV1', 'HV2', 'HV3'].map((name) => NODE.of(name)),
  }),
  cmdlet({
    ...DESCRIBED,
    name: 'Stop-VM',
    changes: true,
    parameters: {
      VM: { type: 'object', accepts: [VM], position: 0, pipeline: 'value', mandatory: true },
      Save: { type: 'switch' },
      Passthru: { type: 'switch' },
    },
    async run({ VM: vm, Save, Passthru }, call) {
      if (!VM.is(vm) || !(await call.shouldProcess(vm.data.name))) return undefined;
      vm.data.state = Save ? 'Saved' : 'Off';
      call.context.log.push(`stop ${vm.data.name}`);
      return Passthru ? vm : undefined;
    },
  }),
];

const machines = (): Machine[] => [
  { name: 'SQL01', state: 'Running', node: 'HV1', gb: 16, cpus: 4, tags: ['db', 'gold'] },
  { name: 'web-2', state: 'Off', node: 'HV2', gb: 1.5, cpus: 1, tags: [] },
  { name: 'Web10', state: 'Running', node: 'HV1', gb: 2, cpus: 2, tags: ['web'] },
  { name: 'DC 1', state: 'Saved', node: 'HV3', gb: 4, cpus: 3, tags: ['a', 'b', 'c', 'd', 'e'] },
  { name: 'app', state: 'Running', node: 'HV2', gb: 8, cpus: 8, tags: ['gold'] },
];

type Setup = {
  commands?: readonly Command<World>[];
  answers?: string[];
  steps?: number;
  onPause?: () => void;
  output?: (value: Value) => void;
};

export type Ran = InterpreterResult & { text: string; printed: { stream: Stream; text: string }[] };

export function openPrompt({ commands = [], answers = [], steps, onPause, output }: Setup = {}) {
  const world: World = { machines: machines(), log: [] };
  let printed: Ran['printed'] = [];
  let now = Date.UTC(2008, 10, 3, 9);
  const host: InterpreterHost = {
    print: (stream, text) => void printed.push({ stream, text }),
    width: () => 80,
    now: () => now,
    sleep: async (ms) => void (now += ms),
    readLine: async () => answers.shift() ?? null,

    clear: () => void (printed = []),
    computer: () => null,
    pathKind: () => null,
    connect(name) {
      if (/^HV\d$/i.test(name)) return name.toUpperCase();
      throw new ShellError(`Connecting to remote server ${name} failed.`);
    },
    beginStatement: () => undefined,
    pause: async () => onPause?.(),
  };
  const all = [...GENERAL_COMMANDS, ...STAND_INS, ...commands];
  const interpreter = new Interpreter({ commands: all, context: world, host, steps });
  const run = async (text: string, signal?: AbortSignal): Promise<Ran> => {
    printed = [];
    const result = await interpreter.run(text, { signal, output });
    return { ...result, printed, text: printed.map((it) => it.text).join('') };
  };
  return { run, world, commands: all };
}
