/** Rules broken on purpose, to prove that the checkers of runs catch each bug. */
import type { Rule, Rules } from '../../simulation/engine/kernel/context.ts';
import type { Wiring } from '../../simulation/engine/kernel/kernel.ts';
import { wiring } from '../../simulation/engine/wiring/wiring.ts';

const broken = (rules: Rules, subscribers: Wiring['subscribers'] = {}): Wiring => ({
  ...wiring,
  subscribers: { ...wiring.subscribers, ...subscribers },
  rules: { ...wiring.rules, ...rules },
});

const nothing: Rule = () => {};
const insteadOf =
  (name: keyof Rules): Rule =>
  (ctx, ids) =>
    (wiring.rules[name] as Rule)(ctx, ids);

export type Planted = readonly [
  floor: string,
  what: string,
  wires: Wiring,
  seen: RegExp,
  ...likelyCases: string[],
];

/** Bugs for every level of the engine, each with a pattern for the expected violation, and the cases to try first. */
export const PLANTED: readonly Planted[] = [
  [
    'kernel',
    'links are not shared: every flow takes all of it',
    broken({
      'kernel.shareLinks': (ctx, ids) => {
        wiring.rules['kernel.shareLinks']!(ctx, ids);
        for (const flow of Object.values(ctx.world.flows)) ctx.edit('flows', flow.id).rate = flow.cap;
      },
    }),
    /carries more than it can/,
  ],
  [
    'hardware',
    'what the host needs to boot is left out: services start without it',
    broken({ 'hardware.bootEnds': (ctx, ids) => void ctx.emit('hostBooted', { host: ids.host }) }),
    /I-05/,
  ],
  ['hardware', 'a dead host stays a member', broken({}, { hostPowerLost: [] }), /I-01|I-05|L-03/],
  [
    'cluster',
    'routes are not looked at when they change',
    broken({ 'cluster.routesChange': nothing }),
    /I-35/,
    'a-copy-is-interrupted',
  ],
  [
    'hyperv',
    'a fenced machine runs on',
    broken({ 'hyperv.dieFenced': nothing }),
    /I-03/,
    'a-majority-beside-the-forced',
  ],
  [
    'cluster',
    'quorum is never counted: every membership carries on',
    broken({ 'cluster.decideQuorum': insteadOf('cluster.arbitrationEnds') }),
    /I-09|I-12|I-23/,
    'a-change-costs-the-quorum',
  ],
  [
    'cluster',
    'a disk is Online without its reservation',
    broken({ 'cluster.preempt': insteadOf('cluster.resourceOnline') }),
    /I-02/,
  ],
  [
    'cluster',
    'the end of an ownership change is forgotten',
    broken({ 'cluster.ownerChanges': nothing }),
    /L-03/,
  ],
  ['hyperv', 'a dead host keeps its VMs', broken({ 'hyperv.dieWithHost': nothing }), /I-01/],
  [
    'hyperv',
    'memory is written, and nobody hears that it is done',
    broken({ 'hyperv.saved': nothing }),
    /L-03/,
  ],
  [
    'hyperv',
    'memory is not looked at before a start',
    broken({
      'hyperv.bringOnline': (ctx, ids) => {
        const host = ctx.world.nodes[ctx.world.groups[ids.group!]!.owner!]!.host;
        const { ramMB } = ctx.world.hosts[host]!;
        ctx.edit('hosts', host).ramMB = 1_000_000;
        wiring.rules['hyperv.bringOnline']!(ctx, ids);
        ctx.edit('hosts', host).ramMB = ramMB;
      },
    }),
    /I-18/,
    'a-group-online-in-part',
  ],
  ['vmm', 'jobs follow nothing', broken({ 'vmm.jobFollows': nothing }), /L-03 job:/],
  [
    'cluster',
    'the next try of a group that was given up is forgotten',
    broken({ 'cluster.retryGroup': nothing }),
    /L-01|L-06/,
  ],
];
