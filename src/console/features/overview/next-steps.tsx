/** After a first failover or a migration: what it compares with, and up to three things to try. */
import { createContext, use } from 'react';
import { useFilm } from '../../api-hooks/film.ts';
import { useOpenOnVersion, useVersionOffers } from '../../api-hooks/other-versions.ts';
import { useRunAction } from '../../api-hooks/run-action.tsx';
import { useAnswer } from '../../api-hooks/use-current.ts';
import type { VmId } from '../../../simulation/domain/ids.ts';
import type { Vm } from '../../../simulation/domain/records/virtual-machines.ts';
import { OS_KEYS, OS_NAMES } from '../../../simulation/domain/versions/cluster-os.ts';
import type { CompareRequest } from '../../../simulation/domain/replay/comparison.ts';
import { useDatacenter, useNameOf, useStore } from '../../store/hooks.tsx';
import { useReadOnly, useDerived } from '../../store/selectors/rows.ts';
import { useConnect } from '../../store/window/connection.ts';
import { Icon, type IconName } from '../../ui/controls/icons.tsx';
import { useNotify } from '../../ui/layout/notices.tsx';
import { MigrationComparison } from './migration-ways.tsx';
import { focusSentence } from './overview-band.tsx';
import { repeated, resultOf, SameFailure, type FailureResult } from './same-failure.tsx';
import { Section } from './section.tsx';

export type NextStepsProps = {
  onImport: () => void;
  /** Called after any step, so that a sheet can make way for the picture. */
  onStep?: () => void;
  onCompare: (request: CompareRequest) => void;
};

type Step = { label: string; why: string; icon: IconName; run: () => void };

const OnStep = createContext<NextStepsProps['onStep']>(undefined);

const NEWEST = OS_KEYS.at(-1)!;

const useVm = (id: VmId | undefined): Vm | undefined =>
  useDatacenter(({ tables }) => id && tables.vms.get(id));

/** Offers to move the machine that people have just waited for, if a node would take it without a warning. */
function QuickMigration({ vm }: { vm: Vm }) {
  const runAction = useRunAction();
  const to = useAnswer('migrationTargets', { params: { vm: vm.id } }).data?.items.find(
    ({ refusal, unfit, doubt, processorsFit }) => !refusal && !unfit && !doubt && processorsFit,
  )?.host;
  const migrate = (host: NonNullable<typeof to>) => {
    focusSentence();
    void runAction('quickMigrate', { vm: vm.id, to: host });
  };
  return (
    to && (
      <StepCard
        label={`Quick migrate ${vm.name}`}
        why="Is a planned move faster?"
        icon="migrate"
        run={() => migrate(to)}
      />
    )
  );
}

function AfterMigration({ vm }: { vm: Vm }) {
  const [runAction, connect, nameOf] = [useRunAction(), useConnect(), useNameOf()];
  const isIntact = useDatacenter(({ tables }) => tables.faults.size === 0);
  const cut = () => {
    focusSentence();
    void runAction('injectFault', { fault: { kind: 'nodePowerLoss', host: vm.lastHost } });
  };
  return (
    <>
      <StepCard
        label={`Connect to ${vm.name}`}
        why="Type a line. Does it survive?"
        icon="screen"
        run={() => connect(vm.id)}
      />
      {isIntact && (
        <StepCard
          label="Watch the failover"
          why={`Cut the power to ${nameOf(vm.lastHost)}.`}
          icon="bolt"
          run={cut}
        />
      )}
    </>
  );
}

function Repetition({ onCompare }: Pick<NextStepsProps, 'onCompare'>) {
  const store = useStore();
  const result = useDerived(resultOf);
  const first = result?.os === NEWEST ? null : result;
  const openOn = useOpenOnVersion(useNotify());
  const isRefused = useVersionOffers(first !== null)?.some(
    ({ version, reason }) => version === NEWEST && reason !== undefined,
  );
  const repeat = async (it: FailureResult) => {
    if (!(await openOn({ version: NEWEST, fault: it.fault }))) return;
    repeated.setState({ run: store.getState().datacenter?.run, first: it });
    // The new datacenter mounts a new Overview, whose headline renders in the next frame.
    requestAnimationFrame(focusSentence);
  };
  return first === null || isRefused ? (
    <StepCard
      label="Repeat it with a change"
      why="Would another design do better?"
      icon="columns"
      run={() => onCompare({})}
      isReading
    />
  ) : (
    <StepCard
      label={`Repeat this failure on ${NEWEST}`}
      why={`Is ${OS_NAMES[NEWEST]} faster?`}
      icon="clock"
      run={() => void repeat(first)}
    />
  );
}

/** `isReading`: the step changes nothing, so a read-only window can take it, too. */
function StepCard({ label, why, icon, run, isReading }: Step & { isReading?: boolean }) {
  const readOnly = useReadOnly();
  const disabled = isReading ? undefined : readOnly;
  const onStep = use(OnStep);
  const take = () => {
    run();
    onStep?.();
  };
  return (
    <button
      type="button"
      className="overview-step"
      disabled={disabled !== undefined}
      title={disabled}
      onClick={({ detail }) => detail < 2 && take()}
    >
      <b>
        <Icon name={icon} /> {label}
      </b>{' '}
      <small>{why}</small>
    </button>
  );
}

export function NextSteps({ onImport, onCompare, onStep }: NextStepsProps) {
  const run = useDatacenter(({ datacenter }) => datacenter?.run);
  const ending = useFilm()?.ending;
  const [moved, awaited] = [useVm(ending?.ways?.vm), useVm(ending?.machine?.vm)];
  return (
    <>
      {moved && ending?.ways ? (
        <MigrationComparison ways={ending.ways} vm={moved} />
      ) : (
        <SameFailure run={run} />
      )}
      <Section title="Try next">
        <OnStep value={onStep}>
          {moved ? <AfterMigration vm={moved} /> : awaited && <QuickMigration vm={awaited} />}
          {!moved && <Repetition onCompare={onCompare} />}
          <StepCard
            label="Import your own cluster"
            why="Break a copy of it, in this browser."
            icon="folder"
            run={() => onImport()}
          />
        </OnStep>
      </Section>
    </>
  );
}
