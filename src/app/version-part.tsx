import { later } from '../ui/later.tsx';
import { Part } from '../ui/part.tsx';
import './version-switch.css';

const VersionSwitch = later(async () => (await import('./version-switch.tsx')).VersionSwitch);

/** The version in the top bar, for which the first view does not wait. */
export function VersionPart() {
  'use no memo'; // Everybody waits for its code.
  return (
    <Part name="The version" look="line" loading={null}>
      <VersionSwitch />
    </Part>
  );
}
