import type { ReactElement } from 'react';

interface TogglesProps {
  readonly label: string;
  readonly of: readonly (readonly [text: string, isPressed: boolean, onClick: () => void])[];
}

export function Toggles({ label, of }: TogglesProps): ReactElement {
  return (
    <div className="states" role="group" aria-label={label}>
      {of.map(([text, isPressed, onClick]) => (
        <button
          key={text}
          type="button"
          className="state-toggle"
          aria-pressed={isPressed}
          onClick={onClick}
        >
          {text}
        </button>
      ))}
    </div>
  );
}
