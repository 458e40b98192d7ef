import './prose.css';

/** A line in which `*stars*` mark a term or a label of the console. Everything else stays text. */
export function Marked({ text }: { text: string }) {
  return text.split(/\*([^*\n]+)\*/).map((part, index) => (index % 2 ? <em key={index}>{part}</em> : part));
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

/** A text of a lesson or a drill. An empty line separates paragraphs, and lines that begin with "- " are a list. */
export function Prose({ text }: { text: string }) {
  return (
    <div className="learn-prose">
      {text.split(/\n\s*\n/).map((paragraph, index) => (
        <Paragraph key={index} text={paragraph.trim()} />
      ))}
    </div>
  );
}
