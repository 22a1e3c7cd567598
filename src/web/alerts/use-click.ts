import { useRef } from 'react';
import type { MouseEvent } from 'react';

/**
 * Makes a whole row clickable, ignoring clicks on its controls and the end of a text
 * selection.
 */
export function useClick(act: () => void): {
  readonly onPointerDown: (event: MouseEvent) => void;
  readonly onClick: (event: MouseEvent) => void;
} {
  const from = useRef({ x: 0, y: 0 });
  return {
    onPointerDown: ({ clientX, clientY }) => {
      from.current = { x: clientX, y: clientY };
    },
    onClick: (event) => {
      const target = event.target as Element;
      const other = target.closest('a, label, button:not([data-main])');
      const { x, y } = from.current;
      const moved =
        event.detail > 0 && Math.abs(event.clientX - x) + Math.abs(event.clientY - y) > 6;
      if (other === null && !moved) act();
    },
  };
}
