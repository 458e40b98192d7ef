/** The targets of a datacenter, and the actions that change them and the proposal. Targets do not affect the simulation. */
import { TARGETS_COMMAND, PROPOSAL_COMMAND } from '../../../domain/business-figures/figure-commands.ts';
import type { ActionArgs } from '../../../domain/actions.ts';
import { workingCost } from '../../../domain/business-figures/cost.ts';
import { same } from '../../../../lib/same.ts';
import {
  forEachTarget,
  TARGET_LABELS,
  type PresentTargets,
  withAttackTargets,
} from '../../../domain/targets/stored-targets.ts';
import {
  MAX_TARGET_MINUTES,
  TARGET_NAMES,
  targetProblem,
  type Targets,
  presetOf,
  FIRST_TARGETS,
} from '../../../domain/targets/targets.ts';
import { grouped } from '../../../domain/text/ranges.ts';
import { refuse, type CommandRule } from '../../checks/command-rule.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import type { World } from '../../kernel/world.ts';
import { totalExposure, hourOriginIn, moneyIn } from './figures.ts';
import { hasOwnTargets } from '../../../domain/targets/own-targets.ts';
import { tidyProposal } from '../../../domain/targets/proposal.ts';
import { copy } from '../../kernel/copy.ts';

const isOwned = (world: ReadWorld): boolean => world.alreadyOwned ?? world.datacenter.imported !== undefined;

/** Targets that services have of their own are enough to judge by. Every other risk is then accepted. */
const impliedTargets = ({ services = [] }: ReadWorld): Targets | null =>
  services.some((it) => it.until === undefined && hasOwnTargets(it)) ? forEachTarget(() => null) : null;

export const targetsIn = (world: ReadWorld): PresentTargets => {
  const money = moneyIn(world);
  // An entered hourly cost also counts for machines that belong to no service.
  const workingHour = workingCost(totalExposure(world, money), money).total || money.costOfWorkingHour;
  return {
    targets: world.targets ?? impliedTargets(world),
    targetsAssumed: world.targets !== undefined && world.targetsAssumed === true,
    alreadyOwned: isOwned(world),
    keepsStorage: world.keepsStorage ?? null,
    keepsPlatform: world.keepsPlatform ?? false,
    workingHour,
    hourFrom: workingHour > 0 ? hourOriginIn(world) : 'assumed',
  };
};

const changed = (present: Targets | undefined, change: ActionArgs['setTargets']): Targets | undefined => {
  if (TARGET_NAMES.every((name) => change[name] === undefined)) return present;
  // The five targets of a preset stand for all of it.
  const before = presetOf(change as Partial<Targets>, FIRST_TARGETS) ? withAttackTargets(change) : present;
  return forEachTarget((name) => (change[name] === undefined ? (before?.[name] ?? null) : change[name]));
};

const OPTIONS = ['alreadyOwned', 'keepsStorage', 'keepsPlatform'] as const;

export const setTargets: CommandRule<'setTargets'> = (ctx, change) => {
  const world = ctx.world as World;
  const targets = changed(world.targets, change);
  const field = targets && targetProblem(targets)?.field;
  if (field)
    return refuse('bad-figure', field, {
      what: TARGET_LABELS[field],
      needed: `from 0 to ${grouped(MAX_TARGET_MINUTES)} minutes`,
    });
  const hasOtherTargets = !same(targets, world.targets);
  const present = targetsIn(world);
  const options = OPTIONS.filter((name) => change[name] !== undefined && change[name] !== present[name]);
  if (!hasOtherTargets && options.length === 0)
    return refuse('nothing-to-change', 'hostMinutes', { what: 'The datacenter' });
  // Emit before any change, because a dry run of the action ends at the first use of the context.
  ctx.emit('ordered', {}, { data: { command: TARGETS_COMMAND, subject: 'Datacenter' } });
  for (const name of options) world[name] = change[name];
  if (hasOtherTargets) {
    world.targets = targets;
    delete world.targetsAssumed;
  }
  return { ok: true, value: { at: world.now } };
};

export const setProposal: CommandRule<'setProposal'> = (ctx, change) => {
  const world = ctx.world as World;
  const given = Object.entries(change).filter(([, value]) => value !== undefined);
  const proposal = tidyProposal(copy({ ...world.proposal, ...Object.fromEntries(given) }));
  if (same(proposal, world.proposal))
    return refuse('nothing-to-change', 'description', { what: 'The proposal' });
  ctx.emit('ordered', {}, { data: { command: PROPOSAL_COMMAND, subject: 'Datacenter' } });
  if (proposal) world.proposal = proposal;
  else delete world.proposal;
  return { ok: true, value: { at: world.now } };
};
