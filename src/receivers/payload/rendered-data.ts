import { type GoJson, RawJson } from '../../base/encoding/go-json.ts';
import { isTreeMap, Scalar } from '../../base/schema/scalar.ts';
import type { Tree } from '../../base/schema/scalar.ts';

/** Parses YAML like the configuration loader. Empty input has no tree; invalid input has problems. */
export type ReadYaml = (text: string) => {
  readonly tree: Tree | undefined;
  readonly problems: readonly unknown[];
};

/** Renders the templates in structured configuration values. */
export interface DataRendering {
  /** Renders a map key. */
  readonly key: (template: string) => string;
  readonly value: (template: string) => string;
  readonly readYaml: ReadYaml;
}

/**
 * Renders every string in structured configuration (`details`, `fields`, `payload`). Each result is parsed as YAML, and
 * replaced by the parsed value unless that is an unquoted string. Parsed values are not rendered again. Source:
 * Alertmanager's `DeepCopyWithTemplate`.
 */
export function renderData(value: unknown, rendering: DataRendering): GoJson {
  if (typeof value === 'string') return valueOf(rendering.value(value), rendering.readYaml);
  if (typeof value !== 'object' || value === null || value instanceof RawJson)
    return (value ?? null) as GoJson;
  if (Array.isArray(value)) return value.map((item) => renderData(item, rendering));
  return new Map(
    Object.entries(value).map(
      ([key, item]) => [rendering.key(key), renderData(item, rendering)] as const,
    ),
  );
}

/**
 * One quoted scalar on one line, such as the output of `toJson` for a string. Any other text is kept as rendered,
 * because YAML would fold its lines and drop what follows a `#`.
 */
const QUOTED = /^(?:"[^"\\\n]*(?:\\.[^"\\\n]*)*"|'[^'\n]*(?:''[^'\n]*)*')$/;

/** Any other text that parses as null, such as `#alerts` or `...`, would be lost. */
const NULL = /^(?:|~|null|Null|NULL)$/;
/** A directive or an empty key, as in `%LINK-3-UPDOWN` and `: disk full`. Go's parser rejects both. */
const NOT_YAML = /^\s*(?:%|:(?:\s|$))/;

function valueOf(text: string, readYaml: ReadYaml): GoJson {
  const quick = fromJson(text);
  if (quick !== undefined) return quick;
  if (NOT_YAML.test(text)) return text;
  const { tree, problems } = readYaml(text);
  if (problems.length > 0) return text;
  const value = tree === undefined ? null : fromTree(tree);
  if (value === null) return NULL.test(text.trim()) ? null : text;
  return typeof value === 'string' && !QUOTED.test(text.trim()) ? text : value;
}

function fromTree(tree: Tree): GoJson {
  if (tree instanceof Scalar) return tree.value;
  if (!isTreeMap(tree)) return tree.map(fromTree);
  return new Map(Object.entries(tree).map(([key, value]) => [key, fromTree(value)] as const));
}

/**
 * Syntax that JSON and YAML parse differently: escapes, numbers beyond double precision, and YAML line breaks. Digits
 * inside strings are ignored, because fingerprints often look like large numbers.
 */
const YAML_DIFFERS =
  /\\\/|\\u[dD][89a-fA-F]|[[:,]\s*-?\d[\d.]*(?:[\d.]{15}|[eE][-+]?\d{3})|[\u0085\u2028\u2029\ufeff\ufffe\uffff]/;

/** Fast path for `toJson` output, the common case. Undefined if YAML might parse the text differently. */
function fromJson(text: string): GoJson | undefined {
  if (!/^[[{]/.test(text) || YAML_DIFFERS.test(text)) return undefined;
  try {
    return sorted(JSON.parse(text));
  } catch {
    return undefined;
  }
}

function sorted(value: unknown): GoJson {
  if (typeof value !== 'object' || value === null) return value as GoJson;
  if (Array.isArray(value)) return value.map(sorted);
  return new Map(Object.entries(value).map(([key, item]) => [key, sorted(item)] as const));
}
