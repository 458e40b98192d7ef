import { useEffect, useRef, type ReactNode } from 'react';

type PageProps = { title: string; onEnter: () => void; children: ReactNode };

/** The form of a dialog. It initially focuses and selects the first input, and Enter triggers the main button. */
export function WizardPage({ title, onEnter, children }: PageProps) {
  const form = useRef<HTMLFormElement>(null);
  useEffect(() => {
    const first = form.current?.querySelector('input');
    first?.focus();
    first?.select();
  }, []);
  return (
    <form
      ref={form}
      className="wizard-page"
      aria-label={title}
      noValidate
      onSubmit={(event) => {
        event.preventDefault();
        onEnter();
      }}
    >
      {children}
      <input type="submit" hidden />
    </form>
  );
}
