import { type KeysDocs, required, type SectionDocs } from '../base/schema/key-docs.ts';

const viewDocs: SectionDocs = {
  keys: {
    name: required('Unique name, shown on the tab.'),
    matchers:
      'Show only alerts that satisfy all of these matchers. A view needs matchers, a receiver or both.',
    receiver: 'Show only alerts that are routed to this receiver.',
  },
};

const pageDocs: SectionDocs = {
  keys: {
    language: {
      text: 'Language of the web UI, calls and shift notices.',
      defaultText: "the browser's, or `en`",
    },
    views: { text: 'Alert filters that all users see as tabs.', section: viewDocs },
    start_view: { text: 'Name of the view to open first.', defaultText: 'all alerts' },
  },
};

export const extensionKeys: KeysDocs = {
  page: {
    text: '[Web UI defaults](../getting-started/web-ui.md#language-theme-and-shared-views).',
    section: pageDocs,
  },
};
