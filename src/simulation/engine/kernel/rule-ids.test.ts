import { expectTypeOf, it } from 'vitest';
import type { Ctx, Rule, Rules } from './context.ts';
import { PRIORITY } from './priority.ts';

it('given a misspelled rule or a missing id, when the types are checked, then the compiler refuses it', () => {
  const options = { class: PRIORITY.fault };
  const schedule = (ctx: Ctx) => {
    ctx.after(0, 'hardware.bootEnds', { host: 'host:1' }, options);
    // @ts-expect-error No rule has this name.
    ctx.after(0, 'hardware.bootEnd', { host: 'host:1' }, options);
    // @ts-expect-error The rule needs a host.
    ctx.after(0, 'hardware.bootEnds', { vm: 'vm:1' }, options);
  };
  expectTypeOf(schedule).toExtend<Rule>();
  expectTypeOf<Rule<'host'>>().toExtend<Rules['hardware.bootEnds']>();
  expectTypeOf<Rule<'host' | 'vm'>>().not.toExtend<Rules['hardware.bootEnds']>();
});
