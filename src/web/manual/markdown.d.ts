/** A page of the manual, which scripts/render-manual.ts renders at build time. */
declare module '*.md' {
  // oxlint-disable-next-line typescript/consistent-type-imports -- an ambient module cannot have a relative import
  export const page: import('./rendered-page.ts').RenderedPage;
}
