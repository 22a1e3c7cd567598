import { TemplateError } from '../errors.ts';
import { locate, nodeText } from '../nodes.ts';
import type { Node } from '../nodes.ts';
import { toText } from '../text/bytes.ts';
import { goQuoted } from '../text/quote.ts';
import type { Value } from '../values.ts';

interface Variable {
  readonly name: string;
  value: Value;
}

/** The state of one template call: its variables, and the current node for error positions. */
export class Frame {
  readonly templateName: string;
  node: Node | undefined;
  readonly #variables: Variable[];

  constructor(templateName: string, dollar: Value) {
    this.templateName = templateName;
    this.#variables = [{ name: '$', value: dollar }];
  }

  /** The current size of the variable stack, to be restored with `pop`. */
  get mark(): number {
    return this.#variables.length;
  }

  push(name: string, value: Value): void {
    this.#variables.push({ name, value });
  }

  pop(mark: number): void {
    if (this.#variables.length > mark) this.#variables.length = mark;
  }

  /** Sets the `n`th variable from the top of the stack. */
  setTop(n: number, value: Value): void {
    const variable = this.#variables[this.#variables.length - n];
    if (variable !== undefined) variable.value = value;
  }

  get(name: string): Value {
    return this.#find(name).value;
  }

  set(name: string, value: Value): void {
    this.#find(name).value = value;
  }

  #find(name: string): Variable {
    for (let i = this.#variables.length - 1; i >= 0; i--) {
      const variable = this.#variables[i];
      if (variable?.name === name) return variable;
    }
    throw this.error(`undefined variable: ${name}`);
  }

  /** An execution error at the current node, in Go's format. */
  error(message: string, cause?: unknown): TemplateError {
    return this.#errorOf('template.exec', message, cause);
  }

  limitError(message: string, cause?: unknown): TemplateError {
    return this.#errorOf('template.limit', message, cause);
  }

  #errorOf(code: TemplateError['code'], rawMessage: string, cause?: unknown): TemplateError {
    const message = toText(rawMessage);
    const options = cause === undefined ? {} : { cause };
    if (this.node === undefined)
      return new TemplateError(
        code,
        `template: ${this.templateName}: ${message}`,
        undefined,
        options,
      );
    const { line, column } = locate(this.node);
    const { name } = this.node.source;
    const where = `${name}:${line}:${column}: executing ${goQuoted(this.templateName)} at <${nodeText(this.node)}>`;
    const location = { templateName: name, line, column };
    return new TemplateError(code, `template: ${where}: ${message}`, location, options);
  }
}
