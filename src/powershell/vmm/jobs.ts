/** The cmdlets that list, cancel and restart jobs. */
import { actionOfJob } from '../../api/client/job-action.ts';
import type { ScriptAction } from '../../api/client/script-action.ts';
import { hasJob, jobLabel } from '../../simulation/domain/actions/job-labels.ts';
import { guidOf } from '../../simulation/domain/text/guid.ts';
import { HOUR } from '../../simulation/domain/units.ts';
import { titleOf } from '../connection/jobs.ts';
import type { ApiRecord } from '../connection/records.ts';
import { ShellError } from '../language/errors.ts';
import { runVmmActions, jobObject, cmdletAction } from './change.ts';
import { CREDENTIAL, FIRST, JOB, NAME, SERVER, vmmCmdlet } from './define.ts';
import { isSameName, matchingNames, resolveRecord } from './inventory.ts';
import { Step, jobStepObjects, Task, taskOf } from './objects/job.ts';

const THE_JOB = { Job: { type: 'object', accepts: ['jobs'], ...FIRST } } as const;

const cannotRestart = (job: ApiRecord<'jobs'>, why: string) =>
  new ShellError(`${titleOf(job)} cannot be restarted: ${why}.`, {
    category: 'InvalidOperation',
    id: 'job-not-restartable',
  });

export const JOB_CMDLETS = [
  vmmCmdlet({
    name: 'Get-Job',
    summary: 'Lists the jobs of VMM, newest first.',
    example: 'Get-Job | Format-Table Name, Status, Progress, ResultName',
    parameters: {
      Name: NAME,
      ID: { type: 'string' },
      Running: { type: 'switch' },
      Newest: { type: 'integer', help: 'Only jobs that started within this many hours.' },
      All: { type: 'switch' },
      Full: { type: 'switch' },
      ...SERVER,
    },
    outputs: [Task],
    async run({ Name, ID, Running, Newest = Infinity }, { context: c }) {
      const from = (await c.now()) - Newest * HOUR;
      const jobs = (await c.list('jobs')).filter(
        ({ id, state, startedAt }) =>
          startedAt >= from &&
          (!Running || state === 'running') &&
          (ID === undefined || isSameName(guidOf(id), ID)),
      );
      const labeled = jobs.map((job) => ({ job, name: jobLabel(job.kind) }));
      return matchingNames(labeled, Name)
        .map(({ job }) => taskOf(c, job))
        .toReversed();
    },
  }),
  vmmCmdlet({
    name: 'Get-Step',
    summary: 'Lists the steps of a job.',
    example: 'Get-Job | Select-Object -First 1 | Get-Step',
    parameters: { ...THE_JOB, ...SERVER },
    outputs: [Step],
    run: async ({ Job }, { context: c }) => jobStepObjects(c, await resolveRecord(c, 'jobs', 'job', Job)),
  }),
  vmmCmdlet({
    name: 'Stop-Job',
    summary: 'Cancels a job, as long as its changes can be undone.',
    example: 'Get-Job -Running | Stop-Job',
    parameters: THE_JOB,
    changes: true,
    outputs: [Task],
    async run({ Job }, call) {
      const job = await resolveRecord(call.context, 'jobs', 'job', Job);
      if (!(await call.shouldProcess(titleOf(job), 'Cancel job'))) return undefined;
      await call.context.act('cancelJob', { job: job.id });
      return Job;
    },
  }),
  vmmCmdlet({
    name: 'Restart-Job',
    summary: 'Starts the action of a failed or canceled job again, as a new job.',
    example: 'Get-Job | Where-Object Status -eq Failed | Restart-Job',
    parameters: { ...THE_JOB, ...CREDENTIAL, ...JOB },
    changes: true,
    outputs: [Task],
    async run(args, call) {
      const job = await resolveRecord(call.context, 'jobs', 'job', args.Job);
      if (job.state === 'running' || job.state === 'completed')
        throw cannotRestart(job, 'it has not failed and was not canceled');
      const { action } = await call.context.read('jobAction', { params: { job: job.id } });
      const again = action ? ({ name: action.name, args: action.fields } as ScriptAction) : actionOfJob(job);
      if (!again || !hasJob(again.name))
        throw cannotRestart(job, 'no command started it. Run the cmdlet for its action');
      // The arguments belong to that action, but TypeScript cannot correlate them with its name.
      const outcome = await runVmmActions(
        call,
        args,
        cmdletAction(titleOf(job), again.name, again.args as never),
      );
      return outcome === 'declined' || outcome.job === null ? undefined : jobObject(call, outcome.job);
    },
  }),
];
