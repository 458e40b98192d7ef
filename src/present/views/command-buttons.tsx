import { Button } from '../../console/ui/controls/button.tsx';
import type { PresenterCommand } from './use-commands.ts';

type ButtonsProps = { commands: readonly (PresenterCommand | false | undefined)[]; hasIcons?: boolean };

/** With `hasIcons`, the styles hide the labels where space is short. */
export function CommandButtons({ commands, hasIcons }: ButtonsProps) {
  return commands.map((command, i) => {
    if (!command) return null;
    const key = command.key === ' ' ? 'Space' : command.key;
    return (
      <Button
        key={i}
        icon={hasIcons ? command.icon : undefined}
        title={`${command.label} (${key})`}
        aria-keyshortcuts={key}
        aria-label={command.label}
        onClick={command.run}
      >
        <span>{command.short ?? command.label}</span>
      </Button>
    );
  });
}
