/** The small programs of Windows that View Script shows. */
import type { PowerPlan } from '../../simulation/domain/hosts/power.ts';
import { hostNamed } from '../cluster/scope.ts';
import { program } from '../connection/definitions.ts';
import { checkWith, localHost, onlyAs } from './arguments.ts';

/** Normalizes arguments: lowercase, and with `/` in place of a leading `-`. */
const normal = (args: readonly string[]): string[] => args.map((arg) => arg.toLowerCase().replace(/^-/, '/'));

const readNet = (args: readonly string[]) => {
  const line = normal(args).join(' ');
  if (line === 'start clussvc') return 'startClusterService';
  if (line === 'stop clussvc') return 'stopClusterService';
  if (/^start clussvc \/(fq|forcequorum|fixquorum)$/.test(line)) return 'forceQuorum';
  throw onlyAs('net', args, 'net start clussvc [/fq], net stop clussvc');
};

const net = program({
  name: 'net',
  summary: 'Starts or stops the cluster service of the node on which it runs; /fq forces quorum.',
  example: 'Invoke-Command -ComputerName HVNODE01 { net start clussvc /fq }',
  check: checkWith(readNet),
  run: async (args, call) => {
    const action = readNet(args);
    const { job } = await call.context.act(action, { host: (await localHost(call, 'net')).id });
    // A service has started once it runs, whether or not it finds its cluster.
    const stops = action === 'stopClusterService';
    if (stops) await call.context.wait(job);
    await call.write(`The Cluster Service service was ${stops ? 'stopped' : 'started'} successfully.`);
    return 0;
  },
});

const readShutdown = (args: readonly string[]) => {
  const words = normal(args);
  const valueOf = (option: string) =>
    words.includes(option) ? (words.splice(words.indexOf(option), 2)[1] ?? '') : null;
  const [computer, delay] = [valueOf('/m'), valueOf('/t')];
  const how = words.filter((word) => word !== '/f').join(' ');
  if ((how !== '/s' && how !== '/r') || delay !== '0' || computer?.startsWith('\\\\') === false)
    throw onlyAs('shutdown', args, String.raw`shutdown /s|/r /t 0 [/f] [/m \\HOST]`);
  return { action: how === '/s' ? 'shutDownHost' : 'restartHost', computer: computer?.slice(2) } as const;
};

const shutdown = program({
  name: 'shutdown',
  summary: 'Shuts a host down (/s) or restarts it (/r), and returns at once.',
  example: String.raw`shutdown /r /t 0 /m \\HVNODE02`,
  check: checkWith(readShutdown),
  run: async (args, call) => {
    const { action, computer } = readShutdown(args);
    const host = await (computer === undefined
      ? localHost(call, 'shutdown without /m')
      : hostNamed(call.context, computer));
    await call.context.act(action, { host: host.id });
    return 0;
  },
});

const PLANS = new Map<string, PowerPlan>([
  ['scheme_balanced', 'balanced'],
  ['scheme_min', 'highPerformance'],
]);

const readPowercfg = (args: readonly string[]): PowerPlan => {
  const [option, scheme] = normal(args);
  const plan = PLANS.get(scheme);
  if (plan && args.length === 2 && (option === '/setactive' || option === '/s')) return plan;
  throw onlyAs('powercfg', args, 'powercfg -setactive SCHEME_BALANCED|SCHEME_MIN');
};

const powercfg = program({
  name: 'powercfg',
  summary:
    'Sets the power plan of the host on which it runs: SCHEME_BALANCED, or SCHEME_MIN for High performance.',
  example: 'Invoke-Command -ComputerName HVNODE01 { powercfg -setactive SCHEME_MIN }',
  check: checkWith(readPowercfg),
  run: async (args, call) => {
    const [plan, host] = [readPowercfg(args), await localHost(call, 'powercfg')];
    if (host.powerPlan !== plan) await call.context.act('changePowerPlan', { host: host.id, plan });
    return 0;
  },
});

const readWuauclt = (args: readonly string[]): void => {
  if (normal(args).join(' ') !== '/detectnow') throw onlyAs('wuauclt', args, 'wuauclt /detectnow');
};

const wuauclt = program({
  name: 'wuauclt',
  summary: 'Makes a host check for updates, without installing any.',
  example: 'Invoke-Command -ComputerName HVNODE01 { wuauclt /detectnow }',
  check: checkWith(readWuauclt),
  run: async (args, call) => {
    readWuauclt(args);
    await localHost(call, 'wuauclt');
    return 0;
  },
});

const rem = program({
  name: 'rem',
  summary: 'Begins a comment of the command prompt, and does nothing.',
  example: 'rem Nothing on this line runs.',
  takesRawLine: true,
  run: () => 0,
});

export const HOST_PROGRAMS = [net, shutdown, powercfg, wuauclt, rem];
