import type { ComponentProps } from 'react';
import { Icon, type IconName } from './icons.tsx';
import './button.css';

type ButtonProps = Omit<ComponentProps<'button'>, 'className' | 'type'> & {
  look?: 'plain' | 'primary' | 'danger';
  icon?: IconName;
  /** Sends the form that `form` names, as Enter in one of its fields does. */
  submit?: boolean;
};

export function Button({ look = 'plain', icon, submit, children, ...rest }: ButtonProps) {
  return (
    <button
      {...rest}
      type={submit ? 'submit' : 'button'}
      className={look === 'plain' ? 'ui-button' : `ui-button ui-${look}`}
    >
      {icon && <Icon name={icon} />}
      {children}
    </button>
  );
}
