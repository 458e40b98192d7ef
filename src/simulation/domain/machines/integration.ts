import type { GuestKey } from './guests.ts';

/** The services that Hyper-V offers to a guest with integration components. Each can be turned off separately. */
export const INTEGRATION_SERVICES = {
  shutdown: 'Operating system shutdown',
  timeSync: 'Time synchronization',
  dataExchange: 'Data exchange',
  heartbeat: 'Heartbeat',
  backup: 'Backup (volume snapshot)',
} as const;

export type IntegrationService = keyof typeof INTEGRATION_SERVICES;
export type IntegrationServices = Record<IntegrationService, boolean>;

/** In a datacenter file: whether the components are installed, or which services are offered. */
export type IntegrationInput = boolean | Partial<IntegrationServices>;

export const integrationOf = (input: IntegrationInput): IntegrationServices => {
  const all = input !== false;
  const some = typeof input === 'object' ? input : {};
  return { shutdown: all, timeSync: all, dataExchange: all, heartbeat: all, backup: all, ...some };
};

/** Returns "Not installed", or "Installed" with the services that are off. */
export const integrationText = (installed: boolean, services: IntegrationServices): string => {
  if (!installed) return 'Not installed';
  const off = (Object.keys(INTEGRATION_SERVICES) as IntegrationService[]).filter((one) => !services[one]);
  return off.length === 0
    ? 'Installed'
    : `Installed; off: ${off.map((one) => INTEGRATION_SERVICES[one]).join(', ')}`;
};

/** The emulated network adapter of Hyper-V imitates a 100 Mbit/s card. */
export const EMULATED_MBPS = 100;

/** `isSimulated`: whether the loss described in `without` is simulated. */
type Component = { name: string; without: string; isSimulated: boolean };

const component = (name: string, without: string, isSimulated = true): Component => ({
  name,
  without,
  isSimulated,
});

const DRIVERS: Component[] = [
  component(
    'VMBus driver',
    'The guest has only emulated devices, and resumes 2 s later after a quick migration.',
  ),
  component(
    'Synthetic storage drivers',
    'The guest boots more slowly from an emulated IDE controller, and no disk can be added while it runs.',
  ),
  component('Synthetic network driver', `The guest uses an emulated adapter with ${EMULATED_MBPS} Mbit/s.`),
  component('Video driver', 'The console window uses an emulated graphics card.', false),
  component('Mouse integration', 'The console window captures the mouse.', false),
];

export const SERVICE_LOSSES: Record<IntegrationService, string> = {
  shutdown: 'The host cannot shut the guest down, only save it or turn it off.',
  timeSync: 'The clock of the guest falls behind while it is saved or paused.',
  dataExchange: 'The host cannot read the name and version of the guest.',
  heartbeat: 'A cluster cannot notice that the guest hangs.',
  backup: 'Applications are not prepared for a backup. Before 2012 R2, the host saves the guest for it.',
};

export type ComponentState = 'Installed' | 'Turned off' | 'Not installed' | 'Not available';

/** The guests without a Volume Shadow Copy Service writer that the host could call. */
export const WITHOUT_WRITER: readonly GuestKey[] = ['windows-2000', 'windows-xp', 'sles-10'];

/** SUSE 10 has the Linux Integration Services 2.1 of 2010, the first with time synchronization and shutdown. */
export const EARLY_LINUX: GuestKey = 'sles-10';
const NOT_IN_EARLY_LINUX = ['Video driver', 'Mouse integration', INTEGRATION_SERVICES.dataExchange];

const isMadeFor = (guest: GuestKey, name: string): boolean =>
  !(name === INTEGRATION_SERVICES.backup && WITHOUT_WRITER.includes(guest)) &&
  !(guest === EARLY_LINUX && NOT_IN_EARLY_LINUX.includes(name));

/** Returns the drivers and services of a guest, each with its state and the effect of lacking it. */
export const integrationComponentsOf = (vm: {
  guest: GuestKey;
  integrationServices: boolean;
  integration: IntegrationServices;
}) => {
  const stateOf = (name: string, isOn: boolean): ComponentState => {
    if (!isMadeFor(vm.guest, name)) return 'Not available';
    return vm.integrationServices ? (isOn ? 'Installed' : 'Turned off') : 'Not installed';
  };
  return [
    ...DRIVERS.map((driver) => ({ ...driver, state: stateOf(driver.name, true) })),
    ...(Object.keys(INTEGRATION_SERVICES) as IntegrationService[]).map((service) => ({
      ...component(INTEGRATION_SERVICES[service], SERVICE_LOSSES[service], service !== 'dataExchange'),
      state: stateOf(INTEGRATION_SERVICES[service], vm.integration[service]),
    })),
  ];
};
