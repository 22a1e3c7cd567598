import type { ReactElement, ReactNode } from 'react';
import { Icon } from '../ui/icons.tsx';

/** Screen readers announce it once when it appears, not whenever a time in it changes. */
export function Banner({ children }: { readonly children: ReactNode }): ReactElement {
  return (
    <div className="banner" role="alert" aria-relevant="additions">
      <Icon name="alert" />
      <span>{children}</span>
    </div>
  );
}
