/** Cutting a host's power, for several lessons: as console instructions, as an action and as a command. */

export const howToKill = (host: string): string => `- Choose *${host}* in the picture.
- Choose *Kill node*.`;

export const kill = (host: string) => ({ do: 'injectFault', fault: 'nodePowerLoss', host }) as const;

export const killCommand = (host: string): string => `Start-LabFault NodePowerLoss ${host}`;
