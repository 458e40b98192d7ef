/** What several lessons share: how to cut the power to a host in the console, as an action and at the prompt. */

export const howToKill = (host: string): string => `- Choose *${host}* in the picture.
- Choose *Kill node*.`;

export const kill = (host: string) => ({ do: 'injectFault', fault: 'nodePowerLoss', host }) as const;

export const killCommand = (host: string): string => `Start-LabFault NodePowerLoss ${host}`;
