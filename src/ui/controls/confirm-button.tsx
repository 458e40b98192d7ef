import { useId, type ComponentProps, type ReactNode } from 'react';
import { Button } from './button.tsx';
import './confirm-button.css';

type ConfirmButtonProps = {
  /** Why it can't be pressed now; undefined: it can. */
  disabled: string | undefined;
  look?: ComponentProps<typeof Button>['look'];
  onClick: () => void;
  children: ReactNode;
};

/** The button that does what its dialog shows. While it is out of reach, the reason is beside it. */
export function ConfirmButton({ disabled, look = 'primary', onClick, children }: ConfirmButtonProps) {
  const id = useId();
  const isDisabled = disabled !== undefined;
  return (
    <>
      {isDisabled && (
        <span id={id} role="alert" className="ui-confirm-reason">
          {disabled}
        </span>
      )}
      <Button
        look={look}
        // Not `disabled`: that would take the focus away from the button, together with its reason.
        aria-disabled={isDisabled}
        aria-describedby={isDisabled ? id : undefined}
        onClick={() => !isDisabled && onClick()}
      >
        {children}
      </Button>
    </>
  );
}
