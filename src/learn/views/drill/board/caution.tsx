import { Icon } from '../../../../console/ui/controls/icons.tsx';

/** A warning that may take several lines, unlike a status badge. */
export function Caution({ text }: { text: string }) {
  return (
    <p className="desk-caution">
      <Icon name="warning" />
      {text}
    </p>
  );
}
