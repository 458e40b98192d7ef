/** Instructions that several lessons share. */

export const howToKill = (host: string): string => `- Choose *${host}* in the picture.
- Choose *Kill node*.`;
