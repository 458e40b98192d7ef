import type { ReactNode } from 'react';
import { Button } from './button.tsx';
import { Icon, type IconName } from './icons.tsx';
import './empty-state.css';

type EmptyStateProps = {
  title: string;
  icon?: IconName;
  /** The next step. */
  action?: { label: string; run: () => void };
  children?: ReactNode;
};

/** A placeholder that says why there is no content, and what to do next. */
export function EmptyState({ title, icon, action, children }: EmptyStateProps) {
  return (
    <div className="ui-empty-state">
      {icon && <Icon name={icon} size={32} />}
      <p>{title}</p>
      {children !== undefined && <div>{children}</div>}
      {action && <Button onClick={() => action.run()}>{action.label}</Button>}
    </div>
  );
}
