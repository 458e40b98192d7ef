/**
 * The validation test for application support (BP-22). ESX hosts have no report of their own, so every report covers
 * all of them.
 */
import { ESX_NAMES } from '../../../domain/vmware/esx.ts';
import { isCoveredByPolicy, isValidated } from '../../../domain/vmware/support.ts';
import { unsupportedGuests, vmsOf } from './machines.ts';
import { listedNames, checkResult, verb, warning, type ValidationCheck } from './context.ts';
import { allWhere } from '../../kernel/small-tables.ts';

export const supportedApplications: ValidationCheck = (context) => {
  const { world } = context;
  const onEsx = allWhere(world.vms, ({ esx }) => esx !== null);
  const esxHosts = Object.values(world.hosts).filter(({ esx }) => esx !== null);
  const findings = [...Map.groupBy(esxHosts, ({ esx }) => esx!.version)]
    .filter(([version]) => !isValidated(version))
    .map(([version, hosts]) => {
      const vms = onEsx.filter((vm) => isCoveredByPolicy(vm) && hosts.some(({ id }) => id === vm.lastHost));
      const which =
        vms.length === 0
          ? 'its server applications there'
          : `the ${verb(vms, 'application', 'applications')} in ${listedNames(vms)}`;
      return warning(
        [...hosts, ...vms],
        `${listedNames(hosts)} ${verb(hosts, 'runs', 'run')} ${ESX_NAMES[version]}, which is not validated by SVVP. For ${which}, Microsoft may ask you to reproduce a problem on physical hardware first.`,
        'Update to ESX 3.5 Update 2, move the virtual machines to a host that has it, or convert them to Hyper-V.',
      );
    });
  const others = [...vmsOf(context), ...onEsx].filter(({ app }) => app === 'line-of-business');
  const where =
    esxHosts.length === 0 ? 'on Hyper-V' : 'on Hyper-V and on ESX 3.5 Update 2, which is validated by SVVP';
  const ask = others.length === 0 ? '' : ` For ${listedNames(others)}, ask the vendor of the application.`;
  return checkResult(`Microsoft supports its server applications ${where}.${ask}`, [
    ...unsupportedGuests(context),
    ...findings,
  ]);
};
