import type { Vm } from '../../../../simulation/domain/records/virtual-machines.ts';

export const NO_CONTACT = 'No contact';

/** Describes the guest's heartbeat. Without the heartbeat component, the host knows nothing about the guest. */
export const heartbeatText = ({ phase, integration, integrationServices, silentSince }: Vm): string => {
  if (phase.kind !== 'running') return 'None: the virtual machine is not running';
  if (!integrationServices) return 'Unknown: integration components are not installed';
  if (!integration.heartbeat) return 'Unknown: the heartbeat component is off';
  const silent = silentSince !== null || phase.guest.kind === 'hung' || phase.guest.kind === 'booting';
  return silent ? NO_CONTACT : 'OK';
};
