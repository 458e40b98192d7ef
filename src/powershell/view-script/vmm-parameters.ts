/** Writes the parameters of cmdlets of VMM. */
import type { HostId, LunId } from '../../simulation/domain/ids.ts';
import { pathToVolume } from '../../simulation/domain/storage/volume-paths.ts';
import { labCmdlet, virtualNetworkName } from '../../simulation/domain/terms/vmm-names.ts';
import { invented } from './invented-names.ts';
import { inPowerShell as quoted } from './quoting.ts';
import type { ScriptContext } from './script.ts';

/** Strings are written verbatim, so a user's text must be quoted first. */
type Argument = string | number | boolean | null | undefined;

/** Returns the parameters that have a value, each after a space. */
export const parameters = (values: Record<string, Argument>): string =>
  Object.entries(values)
    .flatMap(([name, value]) =>
      value === null || value === undefined
        ? []
        : ` -${name} ${typeof value === 'boolean' ? `$${value}` : value}`,
    )
    .join('');

/** Returns the switches that are on, each after a space. */
export const switches = (values: Record<string, boolean | undefined>): string =>
  Object.entries(values)
    .flatMap(([name, isOn]) => (isOn ? ` -${name}` : []))
    .join('');

export const quotedIfAny = (text: string | null | undefined): string | null =>
  text === null || text === undefined ? null : quoted(text);

/** Returns the path of a LUN on a host, in quotes. */
export const pathOn = (
  context: ScriptContext,
  host: HostId | null,
  id: LunId | null | undefined,
): string | null => {
  const { luns, hosts } = context.tables;
  const lun = id ? luns.get(id) : undefined;
  if (!lun) return null;
  return quoted(
    invented(context, `the volume ${lun.name}`) + pathToVolume(lun, luns, (host && hosts.get(host)) ?? null),
  );
};

/** Returns the name of the virtual switch for guests, in quotes. */
export const switchOf = (context: ScriptContext): string =>
  quoted(invented(context, 'the virtual switch') + virtualNetworkName(context.tables.networks.values()));

export const NO_PARAMETERS = 'Microsoft documents no parameter for this setting.';

/** Returns a line with the Lab cmdlet in place of VMM's, after a comment that says what VMM lacks. */
export const inLab = (line: string, why: string): string[] => {
  const [cmdlet] = line.split(' ', 1);
  return [
    `# ${labCmdlet(cmdlet)} exists only in Failover Lab. ${why}`,
    line.replace(cmdlet, labCmdlet(cmdlet)),
  ];
};
