/** The state shared by the dialogs that create, clone or deploy a virtual machine: host, LUN, forecast and submission. */
import { useState } from 'react';
import { useCommand } from '../../../api-hooks/commands.ts';
import { fieldProblemText, nameMistake } from '../../../api-hooks/field-text.ts';
import { useRatings } from '../../../api-hooks/placement.ts';
import type { ApiProblem } from '../../../../api/client/problem.ts';
import { useAnswer } from '../../../api-hooks/use-current.ts';
import type { ScriptAction } from '../../../../api/client/script-action.ts';
import type {
  CloneVm,
  CreateVm,
  DeploymentForecast,
  DeployVm,
  LunChoice,
  NewLunChoice,
} from '../../../../simulation/domain/machines/deployment.ts';
import type { HostId, JobId, LunId } from '../../../../simulation/domain/ids.ts';
import { bestHost, type PlannedVm } from '../../../../simulation/domain/load/placement.ts';
import { refusalText } from '../../../../simulation/domain/refusals.ts';
import type { Tables } from '../../../store/datacenter-store.ts';
import { useOpeningState } from '../../../store/hooks.tsx';
import { useReadOnly } from '../../../store/selectors/rows.ts';

type Chosen = 'host' | 'lun' | 'newLun' | 'start';

/** An action without the arguments that `useDeployment` adds. */
export type DeploymentAction =
  | { name: 'createVm'; args: Omit<CreateVm, Chosen> }
  | { name: 'cloneVm'; args: Omit<CloneVm, Chosen> }
  | { name: 'deployVm'; args: Omit<DeployVm, Chosen> };

/** The settings of the job that is restarted. */
export type EarlierVmSettings = Partial<CreateVm>;

export type FieldProblem = { field: string | null; text: string };

const problemOf = (problem: ApiProblem): FieldProblem => ({
  field: problem.field,
  text: fieldProblemText(problem),
});

type DescribedForecast = Omit<DeploymentForecast, 'refusal'> & { problem: FieldProblem | null };

const describeForecast = ({ refusal, ...others }: DeploymentForecast): DescribedForecast => {
  const text = refusal && refusalText(refusal);
  return { ...others, problem: text && { field: refusal.field, text: `${text.reason} ${text.next}` } };
};

/** Fetches the forecast. A value that the API rejects becomes a problem of its field, like a refusal by the engine. */
const useDeploymentForecast = (
  action: DeploymentAction['name'],
  args: object,
): DescribedForecast | null | undefined => {
  const entries = Object.entries(args).flatMap(([field, value]) =>
    value === null ? [] : [[field, String(value)]],
  );
  const query = { action, ...(Object.fromEntries(entries) as Record<string, string>) };
  const { data, error } = useAnswer('deploymentForecast', { query, isCostly: true });
  if (error) return error.field ? { plan: null, luns: [], problem: problemOf(error) } : null;
  return data && describeForecast(data);
};

/** Proposes the best host once for each planned machine, so that the choice does not change while the user reads. */
const useHost = (planned: PlannedVm | null, first: HostId | null) => {
  const placement = useRatings(planned && { planned });
  const { ratings, subject } = placement;
  const [picked, pick] = useState(first);
  const [proposed, propose] = useState<{ subject: string; host: HostId | null } | null>(null);
  if (ratings && proposed?.subject !== subject) propose({ subject, host: bestHost(ratings.items) });
  return { placement, host: picked ?? proposed?.host ?? null, pick };
};

const lunFields = (lun: LunChoice | undefined) => ({
  lun: lun?.id ?? null,
  newLun: lun?.id === null ? lun.name : null,
});

/** Returns the LUN of a restarted job, if it still exists. A LUN that the job would have created is proposed again. */
const earlierLun = ({ luns }: Tables, { lun }: EarlierVmSettings): LunChoice | undefined => {
  const found = lun ? luns.get(lun) : undefined;
  if (!found) return undefined;
  const { id, name, array, sizeMB, usedMB, kind } = found;
  return { id, name, array, freeMB: sizeMB - usedMB, isShared: kind !== 'plain' };
};

/** `planned` is the machine that the hosts are rated for; null while its hardware is invalid. */
export const useDeployment = (
  wanted: DeploymentAction,
  planned: PlannedVm | null,
  onDone: (job: JobId) => void,
  earlier: EarlierVmSettings = {},
) => {
  const { tables } = useOpeningState();
  const { newLunKind, driveLetter, mountedUnder } = earlier;
  const { placement, host, pick } = useHost(planned, earlier.host ?? null);
  const [pickedLun, pickLun] = useState(() => earlierLun(tables, earlier));
  const [start, setStart] = useState(earlier.start ?? wanted.name !== 'cloneVm');
  const [newLunChoice, chooseNewLun] = useState<NewLunChoice>({
    ...(newLunKind && { newLunKind }),
    ...(driveLetter && { driveLetter }),
    ...(mountedUnder && { mountedUnder }),
  });
  const [pickedDisk, passThroughTo] = useState<LunId | null>(earlier.passThrough ?? null);
  const isBlank = wanted.name === 'createVm' && wanted.args.source === null;
  const passThrough = isBlank ? pickedDisk : null;
  const storage = { ...lunFields(pickedLun), ...newLunChoice, ...(passThrough && { passThrough }) };
  const asked = { ...wanted.args, host, ...storage, start };
  const forecast = useDeploymentForecast(wanted.name, asked);
  const lun = pickedLun ?? forecast?.plan?.lun;
  // The cast is needed because the compiler cannot match the arguments to the name through the spread.
  const action = { name: wanted.name, args: { ...asked, ...lunFields(lun) } } as Extract<
    ScriptAction,
    { name: DeploymentAction['name'] }
  >;
  const { mutate, error, variables, isPending } = useCommand();
  const isRefused = error !== null && JSON.stringify(variables) === JSON.stringify(action);
  const readOnly = useReadOnly();
  const mistake = nameMistake(wanted.args.name ?? '');
  const refusal = isRefused ? problemOf(error) : (forecast?.problem ?? null);
  return {
    placement,
    host,
    chooseHost: (next: HostId) => {
      pick(next);
      pickLun(undefined);
      chooseNewLun({});
    },
    lun,
    pickLun: (next: LunChoice | undefined) => {
      pickLun(next);
      if (next?.id !== null) chooseNewLun({});
    },
    newLunChoice,
    /** Pins the new LUN, so that it stays selected even while this choice is refused. */
    chooseNewLun: (choice: NewLunChoice) => {
      pickLun(lun);
      chooseNewLun(choice);
    },
    isBlank,
    passThrough,
    passThroughTo,
    start,
    setStart,
    forecast,
    order: action,
    problem: mistake === undefined ? refusal : { field: 'name', text: mistake },
    blocked: readOnly ?? (isPending ? 'Starting…' : undefined),
    send: () => mutate(action, { onSuccess: (answer) => 'job' in answer && onDone(answer.job) }),
  };
};

export type Deployment = ReturnType<typeof useDeployment>;
