import { Unbroken } from '../../console/ui/controls/unbroken.tsx';
import './prose.css';

/** Renders a line in which `*stars*` emphasize a term or a console label. There is no other markup. */
export function Marked({ text }: { text: string }) {
  return text
    .split(/\*([^*\n]+)\*/)
    .map((part, index) =>
      index % 2 ? <em key={index}>{part}</em> : <Unbroken key={index}>{part}</Unbroken>,
    );
}

const ITEM = '- ';

function Paragraph({ text }: { text: string }) {
  const lines = text.split('\n');
  if (!lines.every((line) => line.startsWith(ITEM)))
    return (
      <p>
        <Marked text={text} />
      </p>
    );
  return (
    <ul>
      {lines.map((line, index) => (
        <li key={index}>
          <Marked text={line.slice(ITEM.length)} />
        </li>
      ))}
    </ul>
  );
}

/**
 * Renders the text of a lesson or a drill. A blank line separates paragraphs, and lines that begin with "- " form a
 * list.
 */
export function Prose({ text }: { text: string }) {
  return (
    <div className="learn-prose">
      {text.split(/\n\s*\n/).map((paragraph, index) => (
        <Paragraph key={index} text={paragraph.trim()} />
      ))}
    </div>
  );
}
