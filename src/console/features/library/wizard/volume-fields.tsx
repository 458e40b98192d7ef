/** The fields for how a new LUN is mounted, and for booting from a pass-through disk. */
import type { NewLunChoice } from '../../../../simulation/domain/machines/deployment.ts';
import { pathHint, pathKey, pathChoiceOf, usePathOptions } from '../../../view-models/path-choice.ts';
import { formatMB } from '../../../../lib/format/format.ts';
import { useAll } from '../../../store/hooks.tsx';
import { problemAt, SelectField } from './fields.tsx';
import type { Deployment } from './use-deployment.ts';

const SHARED = 'cluster-file-system';
const choiceOf = (key: string): NewLunChoice => (key === SHARED ? { newLunKind: SHARED } : pathChoiceOf(key));

export function NewLunField({ deployment }: { deployment: Deployment }) {
  const { host, newLunChoice: choice, chooseNewLun, problem } = deployment;
  const paths = usePathOptions(({ id, mountedOn }) => mountedOn === host || id === choice.mountedUnder);
  return (
    <SelectField
      label="Mount as"
      hint={
        choice.newLunKind
          ? 'All nodes mount the LUN with additional software. Extend it to add more virtual machines.'
          : pathHint(choice)
      }
      problem={problemAt(problem, 'newLunKind', 'driveLetter', 'mountedUnder')}
      value={choice.newLunKind ?? pathKey(choice)}
      options={[...paths, [SHARED, 'Cluster file system of a third party']]}
      onChange={(key) => chooseNewLun(choiceOf(key))}
    />
  );
}

export function SystemDiskField({
  deployment: { passThrough, passThroughTo, problem },
}: {
  deployment: Deployment;
}) {
  const unused = useAll('luns').filter(
    ({ kind, vms, witness }) => kind === 'plain' && vms.length === 0 && !witness,
  );
  return (
    <SelectField
      label="Boot from"
      hint="A pass-through disk is a whole, unused LUN. It cannot have checkpoints, and the configuration needs another LUN."
      problem={problemAt(problem, 'passThrough')}
      value={passThrough}
      options={[
        [null, 'A new virtual hard disk'],
        ...unused.map(
          ({ id, name, sizeMB }) => [id, `Pass-through disk: ${name}, ${formatMB(sizeMB)}`] as const,
        ),
      ]}
      onChange={passThroughTo}
    />
  );
}
