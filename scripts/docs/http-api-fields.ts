// Renders the field tables of the HTTP API reference.
import { isDeepStrictEqual } from 'node:util';
import type { JsonSchema } from '../../src/api/ext/openapi/openapi-document.ts';
import { code, table } from './markdown.ts';

/** The named schemas of the OpenAPI document. */
type Models = Readonly<Record<string, JsonSchema>>;

/** A smaller model can match by coincidence, and a link to it is no shorter than its fields. */
const MIN_INCLUDED_FIELDS = 3;

/** The Markdown blocks that describe an object. The fields of a model that it includes are replaced by a link. */
export function fieldBlocks(schema: JsonSchema, models: Models): string[] {
  const model = includedModel(schema, models);
  const rows = fieldRows(schema, '', models);
  return [
    ...(model === undefined
      ? []
      : [`Has the fields of ${modelLink(model)}${rows.length === 0 ? '.' : ', and:'}`]),
    table(['Field', 'Type', 'Description'], rows),
  ];
}

/** Lists the fields of nested anonymous objects under dotted names. */
function fieldRows(schema: JsonSchema, prefix: string, models: Models): string[][] {
  const model = includedModel(schema, models);
  const included = model === undefined ? [] : fieldNames(models[model] ?? {});
  const rows = Object.entries(schema.properties ?? {})
    .filter(([name]) => !included.includes(name))
    .flatMap(([name, property]) => {
      const field = property as JsonSchema;
      const items = field.items as JsonSchema | undefined;
      const nestedModel = includedModel(items ?? field, models);
      const note = nestedModel === undefined ? '' : `Has the fields of ${modelLink(nestedModel)}.`;
      return [
        [
          `${code(prefix + name)}${isRequired(schema, name) ? '' : ' (optional)'}`,
          typeOf(field),
          `${field.description ?? ''} ${note}`.trim(),
        ],
        ...fieldRows(items ?? field, `${prefix}${name}${items === undefined ? '' : '[]'}.`, models),
      ];
    });
  // A variant has no row that could link to a model, so it lists all of its fields.
  return [...rows, ...(schema.anyOf ?? []).flatMap((variant) => fieldRows(variant, prefix, {}))];
}

/** The name of the largest model whose fields `schema` has unchanged. */
function includedModel(schema: JsonSchema, models: Models): string | undefined {
  const isModel = Object.values(models).includes(schema);
  // Two models with equal fields must not link to each other.
  const maxFields = fieldNames(schema).length - (isModel ? 1 : 0);
  return Object.entries(models)
    .map(([name, model]) => ({ name, model, fields: fieldNames(model) }))
    .filter(({ fields }) => fields.length >= MIN_INCLUDED_FIELDS && fields.length <= maxFields)
    .filter(({ model, fields }) => fields.every((field) => isSameField(schema, model, field)))
    .toSorted((a, b) => b.fields.length - a.fields.length)[0]?.name;
}

function isSameField(a: JsonSchema, b: JsonSchema, name: string): boolean {
  return (
    isRequired(a, name) === isRequired(b, name) &&
    isDeepStrictEqual(a.properties?.[name], b.properties?.[name])
  );
}

function fieldNames(schema: JsonSchema): string[] {
  return Object.keys(schema.properties ?? {});
}

function isRequired(schema: JsonSchema, name: string): boolean {
  return schema.required?.includes(name) === true;
}

function modelLink(name: string): string {
  return `[${name}](#${name.toLowerCase()})`;
}

export function typeOf(schema: JsonSchema): string {
  const model = schema.$ref?.split('/').at(-1);
  if (model !== undefined) return modelLink(model);
  const [variant, ...others] = schema.anyOf?.filter(({ type }) => type !== 'null') ?? [];
  if (variant !== undefined && others.length === 0) return typeOf(variant);
  const values = schema.enum ?? (schema.const === undefined ? undefined : [schema.const]);
  if (values !== undefined) return values.map((value) => `\`${String(value)}\``).join(', ');
  if (schema.type === 'array') return `list of ${typeOf(schema.items as JsonSchema)}`;
  if (schema.format === 'date-time') return 'timestamp';
  const { propertyNames: keys, additionalProperties: value } = schema;
  if (typeof keys === 'object' && typeof value === 'object')
    return `map of ${typeOf(keys)} to ${typeOf(value)}`;
  return String(schema.type ?? 'object');
}
