/** The rules that advance the copy jobs, keyed by the names that queue entries use. */
import type { Rules } from '../../kernel/context.ts';
import { copyChecked } from './copy.ts';
import { continueDeployment } from './deployment.ts';
import { vmCopied } from './storing.ts';

export const provisioningRules: Rules = {
  'vmm.copyChecked': copyChecked,
  'vmm.deploymentGoesOn': continueDeployment,
  'vmm.vmCopied': vmCopied,
};
