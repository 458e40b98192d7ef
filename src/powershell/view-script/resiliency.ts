/** The properties for isolation, quarantine and lost storage. Sources: cluster and group common properties; Set-VM. */
import { CLUSTER_SETTINGS } from '../../simulation/domain/clusters/resiliency-settings.ts';
import type {
  ClusterResiliency,
  GroupResiliency,
  OptionalSettings,
} from '../../simulation/domain/clusters/resiliency.ts';
import { inPowerShell as quoted } from './quoting.ts';

export const clusterResiliencyProperties = (args: OptionalSettings<ClusterResiliency>) =>
  (Object.keys(CLUSTER_SETTINGS) as (keyof ClusterResiliency)[]).flatMap((field) =>
    args[field] === undefined ? [] : [{ property: CLUSTER_SETTINGS[field].property, value: args[field] }],
  );

/** Returns the Set-VM line for the critical error action. `at` is the `-Cluster` parameter. */
export const criticalErrorLines = (
  { criticalErrorAction: action, criticalErrorMinutes: minutes }: OptionalSettings<GroupResiliency>,
  group: string,
  at: string,
): string[] => {
  const options = [
    ...(action === undefined
      ? []
      : [`-AutomaticCriticalErrorAction ${action === 'pause' ? 'Pause' : 'None'}`]),
    ...(minutes === undefined ? [] : [`-AutomaticCriticalErrorActionTimeout ${minutes}`]),
  ];
  return options.length === 0
    ? []
    : [`Get-ClusterGroup -Name ${quoted(group)} ${at} | Get-VM | Set-VM ${options.join(' ')}`];
};
