import type { ComponentProps, ReactElement } from 'react';
import { Icon } from './icons.tsx';

export function WarningBox({
  className = '',
  children,
  ...props
}: ComponentProps<'div'>): ReactElement {
  return (
    <div className={`warning-box ${className}`} role="alert" {...props}>
      <Icon name="alert" />
      <div>{children}</div>
    </div>
  );
}
