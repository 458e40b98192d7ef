import './unbroken.css';

/** Matches hyphenated words of up to 22 characters. Longer words may break, so that they fit on a phone. */
const HYPHENATED = /(?<!\S)((?=\S{3,22}(?!\S))\S+-\S+)/;

/** Keeps names such as VM-SQL01 on one line. A non-breaking hyphen would change what is copied and searched. */
export const Unbroken = ({ children }: { children: string }) =>
  children.split(HYPHENATED).map((part, i) =>
    i % 2 === 1 ? (
      <span key={i} className="ui-unbroken">
        {part}
      </span>
    ) : (
      part
    ),
  );
