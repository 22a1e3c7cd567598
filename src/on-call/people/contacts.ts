import { type Issue, readTree, type Report, reportUnder } from '../../base/schema/schema.ts';
import { forEachInSteps, type Steps } from '../../base/time-slices.ts';
import { redactFields } from '../../receivers/redact-fields.ts';
import { receiverSchema, resolveReceiver } from '../../receivers/schema.ts';
import type { Inheritance, ReceiverConfig } from '../../receivers/schema.ts';
import type { ContactMethod, Person } from './schema.ts';
import {
  addsTemplateAction,
  isInTemplateAction,
  type Reference,
  referencesIn,
  substitute,
} from './substitute.ts';

/** A mistake in a method affects everyone, so only this many people are reported per method. */
const MAX_REPORTED_PEOPLE = 3;
const NO_FIELDS: ReadonlyMap<string, string> = new Map();

interface ContactContext {
  readonly inheritance: Inheritance;
  /** Paths are relative to the extensions file. */
  readonly report: Report;
  readonly locationOf: (path: Issue['path']) => string;
  /** The message for an invalid value, without the value. */
  readonly redact: (code: string, message: string, reference: string) => string;
}

/** The name of the generated receiver that reaches a person by a method. */
export function contactName(person: string, method: string): string {
  return `${person}/${method}`;
}

export function fieldsOf({ tree }: ContactMethod): readonly string[] {
  return [...new Set(referencesIn(tree).flatMap(({ fields }) => fields))];
}

/** One receiver for each person and method, unless the person lacks one of the method's fields. */
export function* expandContacts(
  people: readonly Person[],
  methods: readonly ContactMethod[],
  context: ContactContext,
): Steps<readonly ReceiverConfig[]> {
  const contacts: ReceiverConfig[] = [];
  for (const [index, method] of methods.entries()) {
    const report = reportUnder(['contact_methods', index], context.report);
    const misplaced = referencesIn(method.tree).filter(isInTemplateAction);
    for (const { path } of misplaced)
      report('invalid reference: ${person.FIELD} is text, so move it out of {{ }}', { path });
    if (misplaced.length > 0) continue;
    const expand = methodExpander(method, { ...context, report });
    yield* forEachInSteps(people, (person, position) => {
      const contact = expand(person, position);
      if (contact !== undefined) contacts.push(contact);
    });
  }
  return contacts;
}

function methodExpander(
  method: ContactMethod,
  context: ContactContext,
): (person: Person, index: number) => ReceiverConfig | undefined {
  const schema = receiverSchema({ extensions: true, isContactMethod: true });
  const references = referencesIn(method.tree);
  const required = fieldsOf(method);
  const personalKeys = required.filter((key) => key !== 'name');
  const invalid = new Set<string>();
  return ({ name: person, fields }, index) => {
    if (invalid.size >= MAX_REPORTED_PEOPLE || !required.every((each) => fields.has(each)))
      return undefined;
    const personal =
      personalKeys.length === 0
        ? NO_FIELDS
        : new Map([...fields].filter(([key]) => personalKeys.includes(key)));
    const report: Report = (message, details) => {
      invalid.add(person);
      const location = context.locationOf(['people', index]);
      context.report(
        `contact method ${method.name} for person ${person} (${location}): ${message}`,
        details,
      );
    };
    const reportRedacted: Report = (message, { code = 'invalid', path = [] } = {}) => {
      const reference = references.find((each) => each.path.join() === path.join());
      report(
        reference
          ? context.redact(code, message, formatFields(reference))
          : redactFields(message, personal),
        {
          code,
          path,
        },
      );
    };
    for (const each of references.filter((reference) => addsTemplateAction(reference, fields)))
      report(`invalid ${formatFields(each)}: expected text without {{`, { path: each.path });
    const result = readTree(schema, substitute(method.tree, fields));
    for (const { message, ...details } of result.issues) reportRedacted(message, details);
    if (!('value' in result)) return undefined;
    if (result.value.integrations.length === 0)
      report('missing integration, such as email_configs');
    const name = contactName(person, method.name);
    const receiver = resolveReceiver(result.value, context.inheritance, reportRedacted);
    return {
      ...receiver,
      name,
      labels: { name },
      contact: { person, method: method.name, fields: personal },
    };
  };
}

function formatFields({ fields }: Reference): string {
  return fields.map((field) => `field ${field}`).join(' or ');
}
