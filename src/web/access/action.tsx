import type { ComponentProps, ReactElement } from 'react';
import { showToast } from '../shell/toasts.tsx';
import { type ActionTarget, usePermissions } from './use-permissions.ts';

interface ActionProps {
  readonly on?: ActionTarget;
}

interface ButtonProps extends ActionProps, ComponentProps<'button'> {
  /** Set if the server has reported that the user lacks permission. */
  readonly denial?: string | undefined;
}

/** A button for responders. If the user lacks permission, it is disabled and explains why. */
export function ActionButton({ on, denial: serverDenial, ...props }: ButtonProps): ReactElement {
  const denial = usePermissions().denial(on) ?? serverDenial;
  if (denial === undefined) return <button type="button" {...props} />;
  // With `disabled`, neither the keyboard nor a touch screen could reach the explanation.
  return (
    <button
      type="button"
      {...props}
      aria-disabled
      title={denial}
      onClick={() => showToast('bad', denial)}
    />
  );
}

/** Like `ActionButton`, for a link to the silence form. */
export function ActionLink({ on, ...props }: ActionProps & ComponentProps<'a'>): ReactElement {
  const denial = usePermissions().denial({ ...on, needsScope: true });
  if (denial === undefined) return <a {...props} />;
  return (
    <a
      {...props}
      aria-disabled
      title={denial}
      onClick={(event) => {
        event.preventDefault();
        showToast('bad', denial);
      }}
    />
  );
}
