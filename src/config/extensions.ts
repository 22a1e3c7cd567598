// The sections of the extensions file, in the order of the reference. Each export becomes a property of
// `config.extensions`, and `npm run docs` reads its description from the `*.docs.ts` file next to its source.
export { teamsSection as teams } from './teams/schema.ts';
export { receiversSection as receivers } from '../receivers/extension-sections.ts';
export { peopleSection as people } from '../on-call/people/schema.ts';
export { contactMethodsSection as contactMethods } from '../on-call/people/schema.ts';
export { schedulesSection as schedules } from '../on-call/schedules/schema.ts';
export { compactSection as compact } from '../receivers/extension-sections.ts';
export { messagesSection as messages } from '../receivers/locale/schema.ts';
export { acknowledgeSection as acknowledge } from '../on-call/acknowledgements/schema.ts';
export { eventWebhooksSection as eventWebhooks } from '../on-call/messages/events/schema.ts';
export { silencesSection as silences } from '../muting/planned-silences/schema.ts';
export { expectedAlertsSection as expectedAlerts } from '../alerts/expected/schema.ts';
export { keepFiringSection as keepFiring } from '../alerts/keep-firing/schema.ts';
export { sourcesSection as sources } from '../alerts/sources/schema.ts';
export { relaySection as relay } from '../receivers/relay/schema.ts';
export { smtpOAuth2Section as smtpOAuth2 } from '../receivers/extension-sections.ts';
export { accessSection as access } from '../access/schema.ts';
export { silenceRulesSection as silenceRules } from '../access/silence-rules.ts';
export { pageSection as page } from './page.ts';
