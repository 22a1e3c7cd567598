import type { KeysDocs } from '../../base/schema/key-docs.ts';
import { contactMethodDocs } from '../../receivers/schema.docs.ts';

export const extensionKeys: KeysDocs = {
  people:
    '[People](people.md) to page. Each has a unique `name`, optionally a sign-in name in `user`, and any other fields, such as `email` or `phone`.',
  contact_methods: {
    text: '[Contact methods](people.md#contact-methods): integrations that are addressed with the fields of a person.',
    section: contactMethodDocs,
  },
};
