import { createContext, useContext } from 'react';
import type { CSSProperties, ReactElement } from 'react';
import { visibleText } from '../base/safe-link.ts';

export const HuesContext = createContext<ReadonlyMap<string, number>>(new Map());

/** The style for an element with the class `person-color`. */
export function usePersonColor(name = ''): CSSProperties {
  return { '--hue': useContext(HuesContext).get(name) ?? 0 } as CSSProperties;
}

export function Person({ name }: { readonly name: string }): ReactElement {
  return (
    <span className="person-name person-color" style={usePersonColor(name)}>
      {visibleText(name)}
    </span>
  );
}
