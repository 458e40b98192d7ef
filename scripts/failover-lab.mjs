#!/usr/bin/env node
/** The command of the installed package. It needs Node 26 and the files of the package, nothing else. */
import { existsSync, readFileSync } from 'node:fs';

const runner = new URL('../dist-lab/runner.js', import.meta.url);
const server = new URL('../dist-lab/server.js', import.meta.url);

async function serveApp(args) {
  const { serveLab } = await import(server);
  return serveLab(args.filter((arg) => arg !== 'serve'));
}

async function runHeadless(args) {
  const { runInTerminal } = await import(runner);
  return runInTerminal(args, 'failover-lab');
}

/**
 * `start` gets the whole command line and returns the exit code. A new command of the headless runner also needs its
 * name in src/cli/arguments.ts.
 */
const commands = {
  serve: {
    takes: '[--port 4173] [--host 127.0.0.1]',
    does: 'Serves the app and prints its address. This is the default command.',
    start: serveApp,
  },
  run: {
    takes: 'FILE [--until 30m] [--format text|ndjson] [--seed TEXT] [--set path=value …] [--state FILE]',
    does: 'Runs a datacenter file without a browser and prints its events.',
    start: runHeadless,
  },
  resume: {
    takes: 'FILE, and the options of run',
    does: 'Continues a datacenter that was saved in the app, and prints its events.',
    start: runHeadless,
  },
  validate: {
    takes: 'FILE, and the options of run',
    does: 'Prints the validation report of each cluster, at the start unless --until is given.',
    start: runHeadless,
  },
  diagnose: {
    takes: 'FILE, and the options of run',
    does: 'Prints why virtual machines are down at the end of the run, and a plan that brings them back.',
    start: runHeadless,
  },
  years: {
    takes: 'FILE [--years 1000] [--workers N] [--format text|ndjson] [--seed TEXT] [--set path=value …]',
    does: 'Prints availability and cost per service over years of ordinary failures.',
    start: runHeadless,
  },
  import: {
    takes: 'FILE… [--out FILE] [--format text|ndjson]',
    does: 'Turns inventory files, such as RVTools or Get-VM, into a datacenter file.',
    start: runHeadless,
  },
  'weak-points': {
    takes: 'FILE [--singles] [--workers N] [--format text|ndjson] [--seed TEXT] [--set path=value …]',
    does: 'Prints which failures a datacenter does not survive. Exits with 1 if one host is enough.',
    start: runHeadless,
  },
  continuity: {
    takes: 'FILE [--format text|ndjson] [--seed TEXT] [--set path=value …]',
    does: 'Prints how long each service is down after each disaster. Exits with 1 if a target is missed.',
    start: runHeadless,
  },
  recommend: {
    takes:
      'FILE [--targets basic|standard|critical] [--keep storage,platform|nothing] [--workers N] [--format text|ndjson] [--set path=value …]',
    does: 'Prints the cheapest design that meets the targets. Exits with 1 if none does.',
    start: runHeadless,
  },
  shell: {
    takes:
      'FILE [--command TEXT] [--on NODE] [--anyway] [--until 24h] [--seed TEXT] [--set path=value …] [--state FILE]',
    does: 'Runs PowerShell commands on a datacenter. Without --command, reads a script from standard input.',
    start: runHeadless,
  },
  story: {
    takes: 'FILE [--format text|ndjson] [--seed TEXT] [--set path=value …]',
    does: 'Plays a story, prints its sentences and checks what it expects.',
    start: runHeadless,
  },
  drill: {
    takes: 'FILE [--format text|ndjson] [--seed TEXT] [--set path=value …]',
    does: 'Plays the solution of a drill and doing nothing, and prints both scores.',
    start: runHeadless,
  },
};

function help() {
  const rows = Object.entries(commands).map(
    ([name, { takes, does }]) => `  failover-lab ${name} ${takes}\n      ${does}`,
  );
  return ['Failover Lab: a datacenter in a browser tab.', ...rows, '  failover-lab --help | --version'].join(
    '\n\n',
  );
}

function version() {
  return JSON.parse(readFileSync(new URL('../package.json', import.meta.url), 'utf8')).version;
}

/** Options may stand before the command. */
function commandOf(args) {
  const [first = 'serve'] = args;
  return args.find((arg) => Object.hasOwn(commands, arg)) ?? (first.startsWith('-') ? 'serve' : first);
}

function print(text) {
  console.log(text);
  return 0;
}

function fail(...lines) {
  for (const line of lines) console.error(line);
  return 2;
}

async function main(args) {
  if (args.includes('--help') || args.includes('-h')) return print(help());
  if (args[0] === '--version' || args[0] === '-v') return print(version());
  const name = commandOf(args);
  if (!Object.hasOwn(commands, name))
    return fail(
      `There is no command "${name}". Use one of: ${Object.keys(commands).join(', ')}.`,
      'Run "failover-lab --help" for a description.',
    );
  if (!existsSync(runner))
    return fail(
      'This copy of Failover Lab is not built. npm builds it during the installation unless scripts are turned off.',
      'In a checkout, use "npm start" and "npm run lab" instead.',
    );
  return commands[name].start(args);
}

process.exitCode = await main(process.argv.slice(2));
