import { useState } from 'react';
import { Button } from '../../../console/ui/controls/button.tsx';
import { ToolButton } from '../../../console/ui/controls/tool-button.tsx';
import { nextNight } from './next-night.ts';
import './on-call.css';

/** Offers the next night on call in Learn. */
export function IncomingCall({ onTake, onChange }: { onTake: () => void; onChange: () => void }) {
  const [night] = useState(nextNight);
  return (
    <section className="incoming-call" aria-label="On call">
      <svg viewBox="0 0 16 16" aria-hidden>
        <path d="M3.2 1.8h2.4l1.2 3.3-1.6 1.3a9 9 0 0 0 4.4 4.4l1.3-1.6 3.3 1.2v2.4c0 .8-.7 1.4-1.5 1.4A11.6 11.6 0 0 1 1.8 3.3c0-.8.6-1.5 1.4-1.5z" />
        <path
          d="M9.5 4.6a2.6 2.6 0 0 1 1.9 1.9M10 1.9a5.4 5.4 0 0 1 4.1 4.1"
          fill="none"
          stroke="currentColor"
        />
      </svg>
      <div>
        <h3>On call, night {night}</h3>
        <p>It is 02:08, and your phone rings.</p>
      </div>
      <ToolButton action={{ id: 'change-night', label: 'Change…', run: onChange }} />
      <Button onClick={onTake}>Take the call</Button>
    </section>
  );
}
