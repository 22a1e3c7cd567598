/** Descriptions of the built-in functions, for docs/reference/templates.md. */
export const BUILTIN_DOCS: Readonly<Record<string, string>> = {
  and: 'The first empty argument, or else the last argument. Later arguments are not evaluated.',
  or: 'The first non-empty argument, or else the last argument. Later arguments are not evaluated.',
  not: 'Whether the argument is empty: false, 0, nil or of length 0.',
  call: 'Calls a function value with the remaining arguments.',
  index: 'An item of a list or map: `index .Labels "app.kubernetes.io/name"`.',
  slice: 'A part of a list or string: `slice .Alerts 0 3`. String positions count bytes.',
  len: 'The number of items in a list or map, or of bytes in a string.',
  eq: 'Whether the first argument equals any of the others.',
  ne: 'Whether the arguments differ.',
  lt: 'Whether the first argument is less than the second.',
  le: 'Whether the first argument is less than or equal to the second.',
  gt: 'Whether the first argument is greater than the second.',
  ge: 'Whether the first argument is greater than or equal to the second.',
  print: 'Concatenates the arguments, with a space between two that are not strings.',
  println: 'Concatenates the arguments with spaces, and appends a line break.',
  printf:
    'Formats the arguments with a [Go format string](https://pkg.go.dev/fmt): `printf "%.40s" .Receiver`.',
  html: 'Escapes the arguments for HTML.',
  js: 'Escapes the arguments for a JavaScript string.',
  urlquery: 'Escapes the arguments for a URL query.',
};
