/** PRO tips. */
import { guidOf } from '../../simulation/domain/text/guid.ts';
import { TIP_NAMES, type ProTip } from '../../simulation/domain/load/pro.ts';
import type { Connection } from '../connection/connection.ts';
import { objectType } from '../connection/definitions.ts';
import { runVmmActions, cmdletAction } from './change.ts';
import { A_CLUSTER, A_HOST, A_VM, FIRST, JOB, SERVER, vmmCmdlet } from './define.ts';
import { resolveHost, isSameName, oneReading, readings, resolveRecord } from './inventory.ts';
import { from } from './objects/properties.ts';
import { ofVmm } from './objects/types.ts';

/** Returns the current state of a tip. One that is no longer listed is closed, and keeps its last texts. */
const currentTip = async (c: Connection, tip: ProTip): Promise<ProTip> =>
  (await c.read('proTips')).items.find(({ id }) => id === tip.id) ?? { ...tip, state: 'Closed' };

async function sourceOf({ vm, host, array }: ProTip, c: Connection): Promise<string | null> {
  const all: readonly { id: string; name: string }[] = await (vm
    ? readings(c)
    : c.list(host ? 'hosts' : 'arrays'));
  return all.find(({ id }) => id === (vm ?? host ?? array))?.name ?? null;
}

const Tip = objectType<ProTip>({
  ...ofVmm('PROTip'),
  reference: { kind: 'tips', id: ({ id }) => id },
  text: ({ kind }) => TIP_NAMES[kind],
  properties: from(currentTip, {
    Name: ({ kind }) => TIP_NAMES[kind],
    Source: sourceOf,
    Severity: ({ severity }) => severity,
    State: ({ state }) => state,
    Description: ({ text, reason }) => `${text} ${reason}`,
    Resolution: ({ advice }) => advice,
    HasRemediation: ({ remedy }) => remedy !== null,
    Error: ({ error }) => error,
    ID: ({ id }) => guidOf(id),
  }),
});

const onTip = (verb: string, action: 'implementTip' | 'dismissTip', summary: string) =>
  vmmCmdlet({
    name: `${verb}-PROTip`,
    summary,
    example: `Get-PROTip | Select-Object -First 1 | ${verb}-PROTip`,
    parameters: { PROTip: { type: 'object', accepts: [Tip], ...FIRST }, ...JOB },
    changes: true,
    outputs: [Tip],
    async run(args, call) {
      const { kind: tip, vm, host, array } = args.PROTip.data as ProTip;
      const outcome = await runVmmActions(
        call,
        args,
        cmdletAction(TIP_NAMES[tip], action, { tip, vm, host, array }),
      );
      return outcome === 'declined' ? undefined : args.PROTip;
    },
  });

export const PRO_CMDLETS = [
  vmmCmdlet({
    name: 'Get-PROTip',
    summary: 'Lists the PRO tips, the open ones first.',
    example: 'Get-PROTip | Format-Table Name, Source, State',
    parameters: {
      VM: { ...A_VM, pipeline: 'value' },
      VMHost: A_HOST,
      VMHostCluster: A_CLUSTER,
      PROTipID: { type: 'string' },
      ...SERVER,
    },
    outputs: [Tip],
    async run({ VM, VMHost, VMHostCluster, PROTipID }, { context: c }) {
      const vm = VM && (await oneReading(c, VM)).id;
      const host = VMHost && (await resolveHost(c, VMHost)).id;
      const cluster = VMHostCluster && (await resolveRecord(c, 'clusters', 'cluster', VMHostCluster)).id;
      const matches = (tip: ProTip) =>
        tip.vm === (vm ?? tip.vm) &&
        tip.host === (host ?? tip.host) &&
        tip.cluster === (cluster ?? tip.cluster) &&
        (PROTipID === undefined || isSameName(guidOf(tip.id), PROTipID));
      return (await c.read('proTips')).items.filter(matches).map((tip) => Tip.of(tip));
    },
  }),
  onTip('Invoke', 'implementTip', 'Implements a PRO tip.'),
  onTip('Dismiss', 'dismissTip', 'Hides a PRO tip for a day, or until its source changes.'),
];
