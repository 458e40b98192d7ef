/** The steps without which a cluster, a volume or a machine that has its files would stay down. */
import { stagesOf } from '../../../../domain/diagnosis/plan-text.ts';
import { nameIn } from '../../../../engine/checks/names.ts';
import type { Recovery } from './recovery.ts';
import type { PlayedStep } from '../../../../domain/failures/outcome.ts';

const HELPS: ReadonlySet<string> = new Set(['forceQuorum', 'onlineGroup', 'startVm']);

export const helpSteps = ({ before, outcome: { failsAt, steps } }: Recovery): PlayedStep[] =>
  stagesOf(
    steps.filter(({ name }) => HELPS.has(name)),
    { nameOf: nameIn(before) },
  ).map(({ text, risk, steps: alike }) => ({
    kind: 'help',
    text,
    role: 'administrator',
    fromMs: alike[0].at - failsAt,
    toMs: alike[0].at - failsAt,
    isAssumed: false,
    assumption: null,
    machines: alike.flatMap(({ name, args }) => (name === 'startVm' ? before.vms[args.vm].name : [])),
    services: [],
    hint: risk ?? undefined,
  }));
