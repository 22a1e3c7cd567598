import { type Markup, markup } from './markup.ts';
import { ACK_STYLE } from './style.ts';
import { type Language, TEXTS } from './texts.ts';

export function unsavedWarning(language: Language): Markup {
  return markup`<p class="error" role="alert">${TEXTS[language].unsaved}</p>\n`;
}

/** The HTML document of a server-rendered page. It has no scripts or external resources, and fits small screens. */
export function htmlDocument(language: Language, title: string, content: Markup): string {
  return markup`<!doctype html>
<html lang="${language}">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta name="robots" content="noindex">
<title>${title}</title>
<style>${ACK_STYLE}</style>
</head>
<body>
<main>
<h1>${title}</h1>
${content}</main>
</body>
</html>
`.text;
}
