/** Why a host refuses live migrations (F-73). The error codes are those of Microsoft KB 4558514. */
export const LIVE_REFUSAL_CAUSES = ['kerberos', 'port'] as const;
export type LiveRefusal = (typeof LIVE_REFUSAL_CAUSES)[number];

/** Each text follows the name of the host. */
export const LIVE_REFUSALS: Record<LiveRefusal, string> = {
  kerberos: 'cannot authenticate with Kerberos (0x8009030E)',
  port: 'blocks TCP port 6600 in its firewall (0x8007274C)',
};
