/** The live region for screen readers. It is mounted from the start, or they would miss its first text. */
import { lazyComponent } from '../../console/ui/loading/lazy.tsx';
import { WithPlain } from '../../console/ui/loading/part.tsx';

const AnnouncedHeadline = lazyComponent(
  async () => (await import('../../console/features/overview/announced-headline.tsx')).AnnouncedHeadline,
);

export function Announcer() {
  return (
    <div className="ui-visually-hidden" role="log" aria-live="polite" aria-label="Announcements">
      <WithPlain plain={null}>
        <AnnouncedHeadline />
      </WithPlain>
    </div>
  );
}
