import type { Kind } from './forms.ts';
import { type GrammarOptions, type Scope, ValueWriter } from './value-writer.ts';

/** A template, and those that it calls. */
export interface Generated {
  readonly type: 'text' | 'html';
  readonly helpers: readonly { readonly name: string; readonly body: string }[];
  readonly body: string;
}

/** Templates with every construct of the language. */
export class Grammar {
  readonly #values: ValueWriter;
  #variables = 0;

  constructor(options: GrammarOptions) {
    this.#values = new ValueWriter(options);
  }

  /** A template whose helpers have names with `serial` in them, so that many can lie in one file. */
  template(type: Generated['type'], serial: number): Generated {
    const kinds: readonly Kind[] = ['data', 'alert', 'text'];
    const helpers = kinds
      .filter(() => this.#values.chance(0.2))
      .map((dot) => ({ name: `h${serial} ${dot}`, dot }));
    const scope: Scope = { root: 'data', dot: 'data', variables: [], inLoop: false, helpers: [] };
    return {
      type,
      helpers: helpers.map(({ name, dot }) => ({
        name,
        body: this.#body(type, { ...scope, root: dot, dot }, 1),
      })),
      body: this.#damaged(this.#body(type, { ...scope, helpers }, 3)),
    };
  }

  #damaged(text: string): string {
    if (!this.#values.chance(0.02)) return text;
    const at = this.#values.upTo(text.length);
    return (
      text.slice(0, at) +
      this.#values.pick(['', '{{', '}}', '"', '(', ')', '$', '| ', '.']) +
      text.slice(at + 1)
    );
  }

  #body(type: Generated['type'], scope: Scope, depth: number): string {
    const values = this.#values;
    let inner = scope;
    let text = '';
    for (let i = 0; i <= values.upTo(3); i++) {
      if (values.chance(0.15)) {
        const kind = values.pick<Kind>([
          'text',
          'int',
          'alert',
          'labels',
          'time',
          'float',
          'texts',
        ]);
        const name = `$v${this.#variables++}`;
        text += this.#action(`${name} := ${values.pipeline(kind, inner)}`);
        inner = { ...inner, variables: [...inner.variables, { name, kind }] };
      }
      text +=
        type === 'html' && values.chance(0.5)
          ? this.#tag(inner, depth)
          : this.#node(type, inner, depth);
    }
    return text;
  }

  #action(text: string): string {
    const { chance } = { chance: (share: number) => this.#values.chance(share) };
    const [before, after] = [chance(0.1) ? '- ' : ' ', chance(0.1) ? ' -' : ' '];
    return `{{${before}${text}${after}}}`;
  }

  #node(type: Generated['type'], scope: Scope, depth: number): string {
    const values = this.#values;
    const choice = values.upTo(depth > 0 ? 14 : 6);
    if (choice < 2) return values.pick(['x ', ' \n', 'Größe: ', ', ', '日本', '\t', '- ']);
    if (choice < 5) return this.#printed(scope);
    if (choice === 5) return this.#small(scope);
    /* oxlint-disable typescript/unbound-method -- called with `this` below */
    const block = [
      this.#if,
      this.#if,
      this.#with,
      this.#range,
      this.#range,
      this.#called,
      this.#block,
    ];
    /* oxlint-enable typescript/unbound-method */
    return values.pick(block).call(this, type, scope, depth - 1);
  }

  #printed(scope: Scope): string {
    const kind = this.#values.pick<Kind>([
      'text',
      'text',
      'text',
      'int',
      'float',
      'bool',
      'time',
      'span',
      'any',
    ]);
    return this.#action(this.#values.pipeline(kind, scope));
  }

  #small(scope: Scope): string {
    const values = this.#values;
    if (scope.inLoop && values.chance(0.5)) {
      const leave = this.#action(values.pick(['break', 'continue']));
      return this.#action(`if ${values.pipeline('bool', scope)}`) + leave + this.#action('end');
    }
    const variable = scope.variables.length > 0 ? values.pick(scope.variables) : undefined;
    if (variable === undefined || values.chance(0.3))
      return values.pick(['{{/* c */}}', '{{- /* c\n */ -}}']);
    return this.#action(`${variable.name} = ${values.pipeline(variable.kind, scope)}`);
  }

  #if(type: Generated['type'], scope: Scope, depth: number): string {
    const values = this.#values;
    const kind = (): Kind =>
      values.pick<Kind>(['bool', 'bool', 'text', 'int', 'labels', 'alerts', 'float']);
    const part = (): string => this.#body(type, scope, depth);
    let text = this.#action(`if ${values.pipeline(kind(), scope)}`) + part();
    while (values.chance(0.3))
      text += this.#action(`else if ${values.pipeline(kind(), scope)}`) + part();
    if (values.chance(0.5)) text += this.#action('else') + part();
    return text + this.#action('end');
  }

  #with(type: Generated['type'], scope: Scope, depth: number): string {
    const values = this.#values;
    const kind = values.pick<Kind>(['text', 'alert', 'labels', 'alerts', 'int', 'time', 'pair']);
    const name = `$w${this.#variables++}`;
    const isNamed = values.chance(0.3);
    const variables = isNamed ? [...scope.variables, { name, kind }] : scope.variables;
    const begin = `with ${isNamed ? `${name} := ` : ''}${values.pipeline(kind, scope)}`;
    let text = this.#action(begin) + this.#body(type, { ...scope, dot: kind, variables }, depth);
    if (values.has('else with') && values.chance(0.2)) {
      const next = this.#action(`else with ${values.pipeline('text', scope)}`);
      text += next + this.#body(type, { ...scope, dot: 'text' }, depth);
    }
    if (values.chance(0.4)) text += this.#action('else') + this.#body(type, scope, depth);
    return text + this.#action('end');
  }

  #range(type: Generated['type'], scope: Scope, depth: number): string {
    const values = this.#values;
    const [over, key, item] = values.pick<readonly [Kind, Kind, Kind]>([
      ['alerts', 'int', 'alert'],
      ['alerts', 'int', 'alert'],
      ['labels', 'text', 'text'],
      ['pairs', 'int', 'pair'],
      ['texts', 'int', 'text'],
    ]);
    const serial = this.#variables++;
    const names = values.pick(['', `$e${serial} := `, `$i${serial}, $e${serial} := `]);
    const added = [
      ...(names === '' ? [] : [{ name: `$e${serial}`, kind: item }]),
      ...(names.includes(',') ? [{ name: `$i${serial}`, kind: key }] : []),
    ];
    const inner: Scope = {
      ...scope,
      dot: item,
      inLoop: true,
      variables: [...scope.variables, ...added],
    };
    const overNumber = values.has('range over numbers') && values.chance(0.1);
    const begin = overNumber
      ? `range ${values.pick(['3', '0', 'len $.Alerts'])}`
      : `range ${names}${values.pipeline(over, scope)}`;
    const body = this.#body(
      type,
      overNumber ? { ...scope, dot: 'int', inLoop: true } : inner,
      depth,
    );
    const otherwise = values.chance(0.3)
      ? this.#action('else') + this.#body(type, scope, depth)
      : '';
    return this.#action(begin) + body + otherwise + this.#action('end');
  }

  #called(_type: Generated['type'], scope: Scope): string {
    const values = this.#values;
    if (scope.helpers.length === 0) return this.#printed(scope);
    const { name, dot } = values.pick(scope.helpers);
    if (values.chance(0.02)) return this.#action(`template "no such" .`);
    return this.#action(`template ${JSON.stringify(name)} ${values.operand(dot, scope, 1)}`);
  }

  #block(type: Generated['type'], scope: Scope, depth: number): string {
    const values = this.#values;
    const dot = values.pick<Kind>(['data', 'alert', 'text']);
    const begin = `block "b${this.#variables++} ${values.upTo(1e9)}" ${values.operand(dot, scope, 1)}`;
    const inner: Scope = { ...scope, root: dot, dot, variables: [], inLoop: false, helpers: [] };
    return this.#action(begin) + this.#body(type, inner, depth) + this.#action('end');
  }

  /** HTML with actions where html/template escapes by where they stand. */
  #tag(scope: Scope, depth: number): string {
    const value = (): string => this.#printed(scope);
    const inner = (): string => (depth > 0 ? this.#body('html', scope, depth - 1) : value());
    const forms: (() => string)[] = [
      () => `<p>${inner()}</p>`,
      () => `<p title="${value()} x" class='${value()}'>`,
      () => `<a href="${value()}">${value()}</a>`,
      () => `<a href='/x/${value()}?q=${value()}&amp;r=${value()}#${value()}'>`,
      () => `<img src='${value()}' srcset="${value()} 2x, /y ${value()}">`,
      () =>
        `<a {{ if ${this.#values.pipeline('bool', scope)} }}href="${value()}"{{ end }} data-x="${value()}">`,
      () => `<textarea>${value()}</textarea>`,
      () => `<!-- ${value()} --><br/>`,
      () => `<title>${value()}</title>`,
      () => `<form action="${value()}"><input value="${value()}" checked></form>`,
    ];
    if (this.#values.has('newer html')) {
      forms.push(
        () => `<script>var x = ${value()}, y = "${value()}", z = '${value()}';</script>`,
        () =>
          `<p style="color: ${value()}; background: url('${value()}')" onclick="f(${value()})">`,
        () => `<p id=${value()} title=a${value()}><img src=${value()}>`,
        () => `<style>p { width: ${value()}; }</style>`,
      );
    }
    return this.#values.pick(forms)();
  }
}
