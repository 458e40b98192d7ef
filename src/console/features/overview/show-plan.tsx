/** Owns the dialog of the recovery plan, which must outlast the buttons that open it: they move as answers arrive. */
import { createContext, useState, type ReactNode } from 'react';
import { lazyComponent } from '../../ui/loading/lazy.tsx';
import { DialogPart } from '../../ui/loading/part.tsx';

const PlanDialog = lazyComponent(async () => (await import('./plan-dialog.tsx')).PlanDialog);

export const ShowPlanContext = createContext(() => {});

export function ShowPlanProvider({ children }: { children: ReactNode }) {
  const [isOpen, setOpen] = useState(false);
  const close = () => setOpen(false);
  return (
    <ShowPlanContext value={() => setOpen(true)}>
      {children}
      {isOpen && (
        <DialogPart title="Recovery plan" onClose={close}>
          <PlanDialog onClose={close} />
        </DialogPart>
      )}
    </ShowPlanContext>
  );
}
