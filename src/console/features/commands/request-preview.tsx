import type { ActionForm } from '../../api-hooks/action-forms.ts';
import type { FormReadResult } from './read-form.ts';

const requestText = (form: ActionForm, result: FormReadResult): string => {
  if (!result.ok) return 'To see the request, complete the form or change a setting.';
  const params = result.parts.params as Record<string, string>;
  const path = form.path.replaceAll(/\{(\w+)\}/g, (_, word: string) => params[word]);
  const body = JSON.stringify(result.parts.body, null, 2);
  return `${form.method} ./api/v1${path}${body === '{}' ? '' : `\n${body}`}`;
};

/** Shows the API request that the form would send, as the last part of its script. */
export function RequestPreview({ form, read }: { form: ActionForm; read: FormReadResult }) {
  return (
    <section className="script-part" aria-label="API request">
      <header>
        <strong>API request</strong>
      </header>
      <pre translate="no">{requestText(form, read)}</pre>
    </section>
  );
}
