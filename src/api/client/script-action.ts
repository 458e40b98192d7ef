/** An action as a script or a restarted job names it. */
import type { ResourcePolicies } from '../../simulation/domain/clusters/policies.ts';
import type { CommandArgs, CommandName } from '../contract/commands.ts';

/** Arguments as in requests, where the policies are beside the other fields. */
type Flat = Omit<CommandArgs, 'configureResource'> & {
  configureResource: Omit<CommandArgs['configureResource'], 'policies'> & Partial<ResourcePolicies>;
};
export type ScriptArgs<N extends CommandName> = Flat[N];
export type ScriptAction = { [N in CommandName]: { name: N; args: Flat[N] } }[CommandName];
