import { formatPath, type Path } from '../problem.ts';

/** Where a merged value is written. It has no reference to the parsed YAML, because it lives as long as the configuration. */
export interface Origin {
  /** For a value from several files, the first one. */
  readonly file: string;
  /** The position of a list item in its own file. */
  readonly index?: number;
  /** The value's path in its own file, if a team's file has it in another section. */
  readonly path?: Path;
  /** Set if the value comes from several files. */
  readonly children?: ReadonlyMap<Path[number], Origin>;
}

/** Translates a path in a merged document to a file, and the path in that file. */
export function originOf(root: Origin, path: Path): { readonly file: string; readonly path: Path } {
  let local: Path = [];
  let origin = root;
  for (const [depth, part] of path.entries()) {
    const child = origin.children?.get(part);
    if (child === undefined) return { file: origin.file, path: [...local, ...path.slice(depth)] };
    local = child.path ?? [...local, child.index ?? part];
    origin = child;
  }
  return { file: origin.file, path: local };
}

/** `teams/db.yml: receivers[0].name`. */
export function formatOrigin(root: Origin, mergedPath: Path): string {
  const { file, path } = originOf(root, mergedPath);
  return `${file}: ${formatPath(path)}`;
}
