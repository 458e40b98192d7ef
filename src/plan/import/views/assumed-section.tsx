/** The facts that the files leave open, each with a suggested answer that the user can change. */
import { useState } from 'react';
import { AnswerFields } from '../../inventory-facts/views/answer-fields.tsx';
import type { Answers, Fact } from '../../inventory-facts/model/fact.ts';
import { LinkButton } from '../../../console/ui/controls/link-button.tsx';

type AssumedSectionProps = { facts: readonly Fact[]; answers: Answers; onChange: (answers: Answers) => void };

export function AssumedSection(props: AssumedSectionProps) {
  // The list's key, so that a reset remounts its rows and discards what was typed.
  const [resets, setResets] = useState(0);
  const reset = () => {
    setResets(resets + 1);
    props.onChange({});
  };
  return (
    <section className="import-questions" aria-label="Assumed">
      <header>
        <h4>Assumed</h4>
        <LinkButton onClick={reset}>Restore the suggestions</LinkButton>
      </header>
      <AnswerFields key={resets} {...props} />
    </section>
  );
}
