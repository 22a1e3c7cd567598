/** Embeddings, overrides and isolates. Directional marks cannot reverse text, so they are kept. */
const BIDI_CONTROLS = /[\u202a-\u202e\u2066-\u2069]/g;

/** Replaces the control characters that reorder the following text with U+FFFD, as the web UI does. */
export function neutralizeBidi(text: string): string {
  return text.replaceAll(BIDI_CONTROLS, '\ufffd');
}
