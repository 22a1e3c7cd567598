import { isTreeMap, Scalar, type TreeMap } from '../../base/schema/scalar.ts';
import { fromNode, map, readTree, text, transform } from '../../base/schema/schema.ts';
import type { Report, Schema } from '../../base/schema/schema.ts';
import { withType } from '../../base/schema/value-type.ts';
import { checkUniqueNames, itemList, type ListSection } from '../../config/extension-section.ts';
import { BACKUP } from '../../receivers/escalation-schema.ts';
import { receiverSchema } from '../../receivers/schema.ts';

const MAX_PEOPLE = 10_000;
const MAX_METHODS = 10;
const MAX_FIELDS = 32;
const MAX_NAME_LENGTH = 100;
const MAX_FIELD_LENGTH = 1024;
/** The size of a method's values, which are copied for each person. */
const MAX_METHOD_VALUES = 200;
const MAX_METHOD_LENGTH = 16_384;
/** It would be sent literally. Within a longer text, it may be a template variable. */
const MALFORMED_REFERENCE = /^\$person\.\w+$/;

/** An item of `people`. */
export interface Person {
  readonly name: string;
  /** The sign-in name. */
  readonly user: string;
  /** Personal data, which must not be served or logged. Includes `name` and `user`; empty fields are absent. */
  readonly fields: ReadonlyMap<string, string>;
}

/** An item of `contact_methods`. */
export interface ContactMethod {
  readonly name: string;
  /** A receiver with `${person.FIELD}` references, which can be validated only once they are replaced. */
  readonly tree: TreeMap;
}

export const peopleSection: ListSection<Person> = {
  key: 'people',
  schema: (_parser, inSteps) => limitedList(inSteps(personSchema()), 'people', MAX_PEOPLE),
  check(people, { report }) {
    checkUniqueNames('people', people, report);
    const nameOfUser = new Map<string, string>();
    for (const [index, { name, user }] of people.entries()) {
      const other = nameOfUser.get(user) ?? name;
      if (other !== name)
        report(`invalid user: ${JSON.stringify(other)} has the same sign-in name`, {
          path: [index],
        });
      nameOfUser.set(user, other);
    }
  },
  resolve: (people = []) => people,
};

export const contactMethodsSection: ListSection<ContactMethod> = {
  key: 'contact_methods',
  schema: () => limitedList(methodSchema(), 'contact methods', MAX_METHODS),
  check: (methods, { report }) => checkUniqueNames('contact_methods', methods, report),
  resolve: (methods = []) => methods,
};

function limitedList<T>(
  item: Schema<T | undefined>,
  noun: string,
  max: number,
): Schema<readonly T[] | undefined> {
  return transform(itemList(item), (items = [], report) => {
    if (items.length > max) report(`too many ${noun}: expected at most ${max}`);
    return items;
  });
}

function personSchema(): Schema<Person> {
  return transform(map(text()), (given = {}, report) => {
    const fields = new Map(
      Object.entries(given)
        .filter(([, value]) => value !== '')
        .map(([key, value]) => [key, withoutDirectionMarks(value)]),
    );
    const name = fields.get('name') ?? '';
    const user = fields.get('user') ?? name;
    checkName(name, 'person', report);
    if (name === BACKUP)
      report(`invalid name: "${BACKUP}" is reserved for the backup of a schedule`, {
        path: ['name'],
      });
    if (fields.size > MAX_FIELDS)
      report(`too many fields in person: expected at most ${MAX_FIELDS}`);
    for (const [key, value] of fields)
      if (value.length > MAX_FIELD_LENGTH || /\p{Cc}/u.test(value))
        report(`invalid field: expected one line of at most ${MAX_FIELD_LENGTH} characters`, {
          path: [key],
        });
    return { name, user, fields: fields.set('user', user) };
  });
}

/** Address books wrap a copied phone number in invisible direction marks, which providers reject. Other text may need them. */
function withoutDirectionMarks(value: string): string {
  const visible = value.replace(/\p{Bidi_Control}/gu, '');
  return /^\+?[\d\s().\p{Pd}]+$/u.test(visible) ? visible : value;
}

function methodSchema(): Schema<ContactMethod> {
  const receiver = receiverSchema({ extensions: true, isContactMethod: true });
  const parser = fromNode((node, report) => {
    const tree = isTreeMap(node) ? node : {};
    const name = tree['name'] instanceof Scalar ? tree['name'].text : '';
    checkName(name, 'contact method', report);
    for (const { message, ...details } of readTree(receiver, tree).issues)
      if (details.code === 'unknown_key') report(message, details);
    const texts = textsOf(tree);
    if (texts.length > MAX_METHOD_VALUES || texts.join('').length > MAX_METHOD_LENGTH)
      report(
        `contact method too large: expected at most ${MAX_METHOD_VALUES} values and ${MAX_METHOD_LENGTH} characters; move long texts to a template file`,
      );
    if (texts.some((each) => MALFORMED_REFERENCE.test(each)))
      report('invalid reference to a field: expected ${person.FIELD}, with braces');
    return { name, tree };
  });
  return withType(() => receiver, parser);
}

function textsOf(node: object): readonly string[] {
  return node instanceof Scalar ? [node.text] : Object.values(node).flatMap(textsOf);
}

/** A slash separates the parts of generated receiver names. */
function checkName(name: string, noun: string, report: Report): void {
  if (name === '') report(`missing name in ${noun}`);
  else if (name.length > MAX_NAME_LENGTH || /[/\p{Cc}]/u.test(name))
    report(`invalid name: expected at most ${MAX_NAME_LENGTH} characters, without a slash`, {
      path: ['name'],
    });
}
