/** ping.exe. It sends at each whole simulated second, so that it loses the same pings as the Connect window. */
import { lastPingAt, nextPingAt, PING_WINDOW_MS } from '../../simulation/domain/connect/pings.ts';
import { SECOND, type SimMs } from '../../simulation/domain/units.ts';
import { program } from '../connection/definitions.ts';
import { checkWith, onlyAs, type ProgramCall } from './arguments.ts';
import { answersPing, runningDrill } from './ping.ts';

const readPing = (args: readonly string[]): { name: string; count: number } => {
  const words = args.map((arg) => (/^[-/]\w$/.test(arg) ? `-${arg[1].toLowerCase()}` : arg));
  const count = words.includes('-n') ? Number(words.splice(words.indexOf('-n'), 2)[1]) : 4;
  const names = words.filter((word) => word !== '-t' && word !== '-4');
  if (names.length !== 1 || /^[-/]/.test(names[0]) || !Number.isInteger(count) || count < 1)
    throw onlyAs('ping', args, 'ping [-t] [-n COUNT] NAME');
  return { name: names[0], count: words.includes('-t') ? Infinity : count };
};

/** Yields whether each ping got a reply. In a drill, one ping is requested as evidence. */
async function* replies(call: ProgramCall, name: string, count: number): AsyncGenerator<boolean> {
  const { context: c } = call;
  const first = await answersPing(call, name);
  await call.write(`Pinging ${name} with 32 bytes of data:`);
  if (await runningDrill(c)) return yield first;
  let at = nextPingAt(await c.now());
  const isOutOfStep = (now: SimMs) => now < at - SECOND || now >= at + PING_WINDOW_MS;
  for (let sent = 0; sent < count; sent += 1) {
    const waitMs = at - (await c.now());
    if (waitMs > 0)
      await c.until(
        `the next ping of ${name}`,
        async () => (await c.now()) >= at || isOutOfStep(await c.now()),
        waitMs,
      );
    if (isOutOfStep(await c.now())) {
      at = lastPingAt(await c.now());
      await call.warning('The clock has jumped. The pings in between are left out.');
    }
    yield await answersPing(call, name, at);
    at += SECOND;
  }
}

const totals = (name: string, sent: number, lost: number): string[] => [
  `Ping statistics for ${name}:`,
  `    Packets: Sent = ${sent}, Received = ${sent - lost}, Lost = ${lost} (${Math.floor((100 * lost) / sent)}% loss)`,
];

export const pingExe = program({
  name: 'ping',
  summary:
    'Pings a host or a virtual machine once a second: four times, -n times, or with -t until Ctrl+C. Windows waits 4 s for each reply, so it counts fewer lost pings.',
  example: 'ping VM-SQL01',
  check: checkWith(readPing),
  run: async (args, call) => {
    const { name, count } = readPing(args);
    let [sent, lost] = [0, 0];
    try {
      for await (const isAnswered of replies(call, name, count)) {
        sent += 1;
        lost += Number(!isAnswered);
        await call.write(isAnswered ? `Reply from ${name}: bytes=32` : 'Request timed out.');
      }
    } catch (error) {
      // After Ctrl+C the pipeline is gone, but the totals are what ping -t is for.
      if (call.signal.aborted && sent > 0) call.print(`${totals(name, sent, lost).join('\n')}\n`);
      throw error;
    }
    for (const line of totals(name, sent, lost)) await call.write(line);
    return Number(lost === sent);
  },
});
