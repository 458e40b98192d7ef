/** Instructions that several lessons share. */

export const howToKill = (host: string): string => `- Choose *Search*, type *kill ${host}*, and press Enter.
- Choose *Kill ${host}*.`;
