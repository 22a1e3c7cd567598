import { nearest } from '../base/nearest.ts';
import { bool, list } from '../base/schema/schema.ts';
import type { ExtensionSection, MainNames, SectionContext } from '../config/extension-section.ts';
import { joinHttpPaths } from '../go/http-client/config/http-config-schema.ts';
import { oauth2 } from '../go/http-client/config/oauth2-schema.ts';
import { DEFAULT_HTTP_CONFIG, type OAuth2 } from '../go/http-client/config/schema.ts';
import { checkFollowUps } from './check-follow-ups.ts';
import { receiverSchema, resolveReceiver } from './schema.ts';
import type { GivenReceiver, Inheritance, ReceiverConfig } from './schema.ts';

/** Added integrations inherit from the main file's `global`. Their indices are relative to the extensions file. */
export const receiversSection: ExtensionSection<
  readonly GivenReceiver[],
  readonly ReceiverConfig[],
  MainNames & { readonly global: Omit<Inheritance, 'join'> }
> = {
  key: 'receivers',
  schema: (matchers, inSteps) => list(inSteps(receiverSchema({ extensions: true, matchers }))),
  check(receivers, context) {
    checkNames(receivers, context);
    checkFollowUps(receivers, context.main, context.report);
  },
  resolve: (receivers = [], { main, joinAt, report }) =>
    receivers.map((receiver, index) =>
      resolveReceiver(
        receiver,
        { ...main.global, join: joinAt(['receivers', index]) },
        (message, details) =>
          report(message, { ...details, path: [index, ...(details?.path ?? [])] }),
      ),
    ),
};

export const compactSection: ExtensionSection<boolean, boolean> = {
  key: 'compact',
  schema: bool,
  resolve: (compact = false) => compact,
};

export const smtpOAuth2Section: ExtensionSection<OAuth2> = {
  key: 'smtp_oauth2',
  schema: () => oauth2(),
  resolve: (given, { join }) =>
    given && joinHttpPaths({ ...DEFAULT_HTTP_CONFIG, oauth2: given }, join).oauth2,
};

function checkNames(
  given: readonly GivenReceiver[],
  { main, mainFile, report }: SectionContext,
): void {
  const known = main.receivers.map(({ name }) => name);
  const seen = new Set<string>();
  for (const [index, { name, labels }] of given.entries()) {
    const path = [index, 'name'];
    const quoted = JSON.stringify(name);
    if (seen.has(name)) {
      report(`receiver ${quoted} is not unique`, { code: 'duplicate_name', path });
    } else if (!known.includes(name)) {
      const suggestion = nearest(name, known);
      const hint =
        suggestion === undefined ? '' : `, or did you mean ${JSON.stringify(suggestion)}?`;
      const message = `receiver ${quoted} is not in ${mainFile}: declare it there (a name is enough)${hint}`;
      report(message, { code: 'undefined_name', path });
    }
    seen.add(name);
    if (Object.keys(labels).length > 1) {
      const message = `receiver labels must be set in ${mainFile}`;
      report(message, { path: [index, 'labels'] });
    }
  }
}
