/** Passes the domain's glossary to the component that explains terms. */
import { GLOSSARY, type GlossaryTerm } from '../../simulation/domain/terms/glossary.ts';
import { Explanations as AnyExplanations } from '../../console/ui/text/explanations.tsx';

declare module '../../console/ui/text/explained.tsx' {
  interface ExplainedWords extends Record<GlossaryTerm, true> {}
}

export function GlossaryExplanations() {
  return <AnyExplanations words={GLOSSARY} />;
}
