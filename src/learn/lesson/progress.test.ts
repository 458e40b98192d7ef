import { globSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { COURSE } from '../model/course.ts';
import { LESSONS } from '../model/lessons/all.ts';
import { kill } from '../model/lessons/how-to.ts';
import { HOUR, MINUTE, SECOND } from '../../simulation/domain/units.ts';
import { BEST_PRACTICES } from '../../simulation/domain/validation/best-practices.ts';
import { sampleSize } from '../../testing/sample-size.ts';
import { afterSteps, playOn2008, stateOf } from './progress.ts';
import { datacenterOf, Learner } from './testing/learner.ts';

/** Between nothing and most of a day, at any phase of heartbeats and health checks. */
const WAITS = Array.from(
  { length: sampleSize(2, 60) },
  (_, n) => (n * n * 7_919_311 + n * 4_337) % (20 * HOUR),
);

describe.each(COURSE)('$title', ({ id }) => {
  const lesson = LESSONS[id];

  it.each(WAITS)(
    'given a wait of %i ms, then doing nothing ends no step, and what it asks for does',
    (wait) => {
      const learner = new Learner(id).wait(wait);
      for (const step of lesson.steps) {
        // A step without actions waits for a view, which is the panel's to know.
        expect(learner.state.kind).toBe(step.solution.length > 0 ? 'to-do' : 'done');
        expect(learner.solve().next().text).not.toMatch(/[{}<>]/);
        learner.wait(wait % (10 * MINUTE));
      }
    },
  );

  it('when the command of each step is typed at the prompt, then the step is done', async () => {
    const learner = new Learner(id);
    for (const { command } of lesson.steps) {
      learner.wait(SECOND);
      await (command ? learner.type(command) : learner.solve());
      expect(learner.next().text).not.toMatch(/[{}<>]/);
    }
  });

  it('when only the first lines of a command have been typed, then nothing is reported as a detour', async () => {
    const learner = new Learner(id);
    const count = lesson.steps.findLastIndex(({ command }) => command?.includes('\n')) + 1;
    for (const { command, solution } of lesson.steps.slice(0, count)) {
      const lines = solution.length > 0 && command && !/^\$\w+ =/.test(command) ? command.split('\n') : [];
      for (const line of lines) {
        await learner.wait(SECOND).type(line);
        expect([undefined, null]).toContain((learner.state as { tried?: string }).tried);
      }
      if (lines.length === 0) learner.wait(SECOND).solve();
      learner.next();
    }
  });

  it('when a step uses a test, a forecast or a list that Windows lacks, then it says so', () => {
    const unmarked = lesson.steps.filter(
      ({ task, until, onlyHere }) =>
        !onlyHere &&
        (/forecast|\*Why\?\*|\*Outages\*|recovery plan/i.test(task) ||
          until.some((one) => 'test' in one && Object.hasOwn(BEST_PRACTICES, String(one.test)))),
    );
    expect(unmarked).toEqual([]);
  });

  it('when a step is started again, then it can be completed', () => {
    const start = datacenterOf(id);
    for (const [count, step] of lesson.steps.entries()) {
      const { scenario, at } = afterSteps(lesson, start, count);
      expect(stateOf(step, { scenario, actions: [], now: at }, at).kind).not.toBe('astray');
    }
  });
});

it('given any lesson, then a test checks its claims', () => {
  const tests = globSync('src/learn/lesson/*.claims.test.ts').map((file) => readFileSync(file, 'utf8'));
  expect(COURSE.filter(({ id }) => !tests.some((text) => text.includes(`checkClaims('${id}'`)))).toEqual([]);
});

it.each(COURSE.filter(({ id }) => LESSONS[id].on2008))(
  'given $title on 2008, then its result comes',
  ({ id }) => {
    expect(playOn2008(datacenterOf(id, '2008'), LESSONS[id].on2008!).text).toMatch(/^[^{}]*2008[^{}]*$/);
  },
);

describe('another way to the same result', () => {
  it('given lesson 2, when the machines move to other nodes than Do it for me takes, then the texts name those', () => {
    const learner = new Learner('quick-and-live-migration');
    expect(learner.act({ do: 'liveMigrate', vm: 'VM-SQL01', to: 'HVNODE02' }).next().text).toContain(
      'HVNODE02',
    );
    expect(learner.act({ do: 'quickMigrate', vm: 'VM-SQL02', to: 'HVNODE03' }).state.kind).toBe('done');
  });

  it('given lesson 3, when the other room is cut off, then it counts', () => {
    const learner = new Learner('why-quorum');
    learner.act({ do: 'injectFault', fault: 'split', hosts: ['HVNODE01', 'HVNODE02'] });
    expect(learner.state.kind).toBe('done');
  });

  it('given lesson 1, when only VM-SQL02 gets a shorter period, then it counts', () => {
    const learner = new Learner('what-a-failover-costs');
    learner.solve().next();
    learner.act({ do: 'configureGroup', group: 'VM-SQL02', resiliencyPeriodSeconds: 0 }, kill('HVNODE04'));
    expect(learner.state.kind).toBe('done');
  });

  it('given lesson 7, when the node is paused and its machines are moved one by one, then it counts', () => {
    const learner = new Learner('maintenance-and-patching')
      .wait(SECOND)
      .act({ do: 'pauseNode', host: 'HVNODE03' });
    for (const vm of ['VM-SQL02', 'VM-WEB02', 'VM-FS01', 'VM-APP01']) {
      expect(learner.wait(2 * MINUTE).state).toEqual({
        kind: 'to-do',
        tried: expect.stringContaining('You chose'),
      });
      learner.act({ do: 'quickMigrate', vm, to: 'HVNODE02' });
    }
    expect(learner.state.kind).toBe('done');
  });

  it('given lesson 12, when the cluster gets another name, then both steps use that name', () => {
    const learner = new Learner('building-a-cluster');
    learner.act({
      do: 'createCluster',
      name: 'MINE',
      nodes: ['HVNODE02', 'HVNODE01'],
      ignoreFailedTests: false,
    });
    expect(learner.next().text).toMatch(/^MINE is running/);
    expect(learner.solve().state.kind).toBe('done');
  });

  it('given lesson 1, when power is restored before VM-SQL01 is back, then the result still comes', () => {
    const learner = new Learner('what-a-failover-costs').solve().wait(20 * SECOND);
    learner.act({ do: 'healFault', fault: 'nodePowerLoss', host: 'HVNODE02' });
    expect(learner.state.kind).toBe('done');
  });
});

describe('a learner who does something else', () => {
  it.each([
    [30, 'done'],
    [60, 'astray'],
    [120, 'astray'],
  ])('given a period of 30 seconds is asked for, when %i are set, then the step is %s', (seconds, kind) => {
    const learner = new Learner('what-a-failover-costs');
    learner.solve().next();
    learner
      .wait(SECOND)
      .act({ do: 'configureHeartbeat', cluster: 'HVCLUSTER01', resiliencyPeriodSeconds: seconds });
    const { state } = learner;
    expect(state.kind === 'to-do' && state.tried === null).toBe(seconds === 30);
    expect(learner.act(kill('HVNODE04')).wait(5 * MINUTE).state.kind).toBe(kind);
  });

  it('given the wrong node was killed, then the step stays open, and Do it for me still completes it', () => {
    const learner = new Learner('what-a-failover-costs').wait(SECOND).act(kill('HVNODE04'));
    expect(learner.wait(3 * MINUTE).state).toEqual({
      kind: 'to-do',
      tried: expect.stringContaining('You chose'),
    });
    expect(learner.solve().state.kind).toBe('done');
  });

  it('given the cluster was stopped, then the step is astray instead of waiting forever', () => {
    const learner = new Learner('what-a-failover-costs').act(
      kill('HVNODE01'),
      kill('HVNODE03'),
      kill('HVNODE04'),
    );
    expect(learner.wait(MINUTE).state).toEqual({
      kind: 'astray',
      text: expect.stringMatching(
        /^You chose “Node power loss: HVNODE01”, .*HVNODE04”\. As a result, .* more stay unavailable\.$/,
      ),
    });
  });

  it('given lesson 2, when the machine is moved by quick migration, then the step says so, and what it cost', () => {
    const learner = new Learner('quick-and-live-migration').wait(SECOND);
    expect(
      learner.act({ do: 'quickMigrate', vm: 'VM-SQL01', to: 'HVNODE02' }).wait(2 * MINUTE).state,
    ).toEqual({
      kind: 'to-do',
      tried: expect.stringMatching(
        /^You chose “Quick migrate: VM-SQL01”\. As a result, VM-SQL01 is unavailable for 1 min/,
      ),
    });
  });

  it('given lesson 3, when only one node is split off, then the step names it, and its machine', () => {
    const learner = new Learner('why-quorum').wait(SECOND);
    learner.act({ do: 'injectFault', fault: 'split', hosts: ['HVNODE03'] }).wait(MINUTE);
    expect(JSON.stringify(learner.state)).toMatch(
      /You chose “[^”]*HVNODE03”\. As a result, VM-FS01 is unavailable for 4 min/,
    );
  });

  it('given the wrong network was taken down, then the text about the right one is not shown', () => {
    const learner = new Learner('two-of-everything').act({
      do: 'injectFault',
      fault: 'networkDown',
      network: 'LAN',
    });
    expect(learner.state.kind).not.toBe('done');
  });

  it('given one of two hosts has power again, then Do it for me restores only the other', () => {
    const learner = new Learner('domain-controllers').wait(SECOND);
    learner.act({ do: 'healFault', fault: 'nodePowerLoss', host: 'HVNODE01' }).wait(MINUTE);
    expect(learner.state.kind).toBe('to-do');
    expect(learner.solve().history.actions).toHaveLength(2);
    expect(learner.state.kind).toBe('done');
  });
});
