/** The people and numbers of all runbooks, and the notes that are printed with each. */
import { useState } from 'react';
import { Button } from '../../../console/ui/controls/button.tsx';
import { LinkButton } from '../../../console/ui/controls/link-button.tsx';
import { Dialog } from '../../../console/ui/layout/dialog.tsx';
import { QuestionDialog, type Question } from '../../../console/ui/layout/question-dialog.tsx';
import {
  contactNamed,
  contactsOf,
  withContact,
  withPhone,
} from '../../../simulation/domain/failures/edits.ts';
import {
  RUNBOOK_LIMITS,
  type Contact,
  type OwnRunbook,
} from '../../../simulation/domain/failures/runbook.ts';
import { InPlaceField } from './in-place-field.tsx';
import { contactNameEntry, dutiesOf, removalOf } from './owner-entry.ts';
import type { EditRunbook } from './use-runbook-edits.ts';

/** The drafts of this dialog's fields are stored under names that begin like this. */
export const IN_CONTACTS = 'contacts:';

type Props = { own: OwnRunbook; edit: EditRunbook; onClose: () => void };

export function ContactsDialog({ own, edit, onClose }: Props) {
  const [question, ask] = useState<Question | null>(null);
  const contacts = contactsOf(own);
  const shared = { own, edit, prefix: IN_CONTACTS };
  /** A name that was corrected a moment ago may not be shown yet, so the row then goes by its place. */
  const nameIn = (runbook: OwnRunbook, index: number): string => {
    const [{ name }, now] = [contacts[index], contactsOf(runbook)];
    return contactNamed(runbook, name) || now.length !== contacts.length ? name : now[index].name;
  };
  const remove = (contact: Contact) => {
    const { answers, ...removal } = removalOf(own, contact);
    ask({
      ...removal,
      answers: answers.map(({ label, change }) => ({ label, run: () => void edit.apply(change) })),
    });
  };
  return (
    <Dialog
      title="Contacts and notes"
      topic="Runbook"
      description="Each runbook is printed with the notes and all phone numbers."
      open
      wide
      onClose={onClose}
      buttons={<Button onClick={onClose}>Close</Button>}
    >
      <table className="runbook-contacts" aria-label="Contacts">
        <thead>
          <tr>
            <th scope="col">Name</th>
            <th scope="col">Phone</th>
            <th scope="col" colSpan={2}>
              Takes
            </th>
          </tr>
        </thead>
        <tbody>
          {contacts.map((contact, index) => (
            // By place, so that the focus stays in a row whose name is corrected.
            <tr key={index}>
              <td>
                <InPlaceField
                  {...shared}
                  label={`Name of ${contact.name}`}
                  placeholder=""
                  valueIn={() => contact.name}
                  entryOf={(name, now) => contactNameEntry(now, contact, name)}
                />
              </td>
              <td>
                <InPlaceField
                  {...shared}
                  label={`Phone of ${contact.name}`}
                  placeholder="Add phone"
                  type="tel"
                  valueIn={(runbook) => contactNamed(runbook, nameIn(runbook, index))?.phone}
                  entryOf={(phone) => (now) => withPhone(now, nameIn(now, index), phone)}
                />
              </td>
              <td className="ui-muted">{dutiesOf(own, contact) || 'no step'}</td>
              <td>
                <LinkButton label={`Remove ${contact.name}`} onClick={() => remove(contact)}>
                  Remove
                </LinkButton>
              </td>
            </tr>
          ))}
          {contacts.length < RUNBOOK_LIMITS.contacts && (
            <tr>
              <td>
                <InPlaceField
                  {...shared}
                  label="Add a contact"
                  placeholder="Add a contact"
                  type="new"
                  valueIn={() => ''}
                  entryOf={(name) => (now) => withContact(now, name, (it) => it)}
                />
              </td>
            </tr>
          )}
        </tbody>
      </table>
      <div className="runbook-step-form">
        <b aria-hidden="true">Notes</b>
        <InPlaceField
          {...shared}
          label="Notes"
          placeholder="Where to meet, and where the keys are"
          type="notes"
          valueIn={({ notes }) => notes}
          entryOf={(notes) => (now) => ({ ...now, notes: notes || undefined })}
        />
      </div>
      {question && <QuestionDialog {...question} topic="Runbook" onClose={() => ask(null)} />}
    </Dialog>
  );
}
