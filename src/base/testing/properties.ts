import * as fc from 'fast-check';

/** A fixed seed keeps failures reproducible; the long suites supply their own seeds. */
fc.configureGlobal({ seed: 20_261_219 });

/**
 * Any code point except surrogates, for use as a string `unit`. fast-check's `binary` unit first
 * builds a table of all 1.1 million, which takes longer than most specs.
 */
const anyCharacter = fc
  .integer({ min: 0, max: 0x10ffff })
  .filter((code) => code < 0xd800 || code > 0xdfff)
  .map(
    (code) => String.fromCodePoint(code),
    // With an unmapper, fast-check also tries strings such as `__proto__`.
    (text) => {
      const code = String(text).codePointAt(0) ?? 0;
      return text === String.fromCodePoint(code) ? code : -1;
    },
  );

export { anyCharacter, fc };
