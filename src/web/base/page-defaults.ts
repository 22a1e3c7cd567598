import type { PageDefaults } from '../../contract/page.ts';

const NONE: PageDefaults = { views: [] };

/** UI defaults from the extensions file, which the server embeds in the HTML. */
export const pageDefaults = read();

function read(): PageDefaults {
  try {
    const meta = document.querySelector<HTMLMetaElement>('meta[name=page-defaults]');
    return meta === null ? NONE : (JSON.parse(meta.content) as PageDefaults);
  } catch {
    // Unit tests have no document, and Vite's dev server leaves the placeholder in place.
    return NONE;
  }
}
