import { flagEntries } from '../../base/flags/flag-table.ts';
import { type Command, defineCommand, type NamedCommand, UsageError } from '../command.ts';

/** Words to offer after a command, such as `silence add`. The command of the server is empty. */
type Candidates = ReadonlyMap<string, readonly string[]>;

const SCRIPTS: Readonly<Record<string, (candidates: Candidates) => string>> = {
  bash: bashScript,
  zsh: (candidates) => `autoload -U +X bashcompinit && bashcompinit\n${bashScript(candidates)}`,
  fish: fishScript,
};

/** `tocsin completion`. It takes the commands as a parameter, because the command table imports this module. */
export function completion(loadCommands: () => Promise<readonly NamedCommand[]>): Command {
  return defineCommand({
    summary: 'Print a shell completion script.',
    args: [{ syntax: '<shell>', description: 'bash, zsh or fish.' }],
    flags: {},
    examples: ['source <(tocsin completion bash)', 'tocsin completion fish | source'],
    run: async (_flags, [shell = ''], { io }) => {
      const script = Object.hasOwn(SCRIPTS, shell) ? SCRIPTS[shell] : undefined;
      if (script === undefined)
        throw new UsageError(`invalid shell ${JSON.stringify(shell)}: expected bash, zsh or fish`);
      io.out(script(candidatesOf(await loadCommands())));
      return 0;
    },
  });
}

/** Subcommands come before their group, so that the first match is the longest. */
function candidatesOf(commands: readonly NamedCommand[]): Candidates {
  const candidates = new Map<string, readonly string[]>();
  for (const { name, command } of commands)
    candidates.set(name, [...Object.keys(command.flags), 'help'].map(asFlag));
  const words = commands.map(({ name }) => name.split(' '));
  const firstWords = [...new Set(words.map(([first = '']) => first))];
  for (let depth = Math.max(...words.map(({ length }) => length)) - 1; depth > 0; depth--) {
    const deeper = words.filter(({ length }) => length > depth);
    for (const [group, names] of Map.groupBy(deeper, (name) => name.slice(0, depth).join(' ')))
      candidates.set(group, [...new Set(names.map((name) => name[depth] ?? ''))]);
  }
  const serverFlags = [...flagEntries().map(([, { name }]) => name), 'help', 'version'].map(asFlag);
  return candidates
    .set('serve', serverFlags)
    .set('help', firstWords)
    .set('', [...firstWords, 'serve', 'help', ...serverFlags]);
}

function asFlag(name: string): string {
  return `--${name}`;
}

function bashScript(candidates: Candidates): string {
  const cases = Array.from(candidates, ([command, words]) => {
    const pattern = command === '' ? '*' : `'${command} '*`;
    return `    ${pattern}) words='${words.join(' ')}' ;;`;
  });
  return `_tocsin() {
  local words current=\${COMP_WORDS[COMP_CWORD]} typed='' i
  for ((i = 1; i < COMP_CWORD; i++)); do typed+="\${COMP_WORDS[i]} "; done
  # Leave the value of a flag to the default completion, which offers files.
  [[ $current == = || $typed == *'= ' ]] && return
  case $typed in
${cases.join('\n')}
  esac
  [[ -z $current && $words == -* ]] && return
  COMPREPLY=($(compgen -W "$words" -- "$current"))
}
complete -o default -F _tocsin tocsin
`;
}

function fishScript(candidates: Candidates): string {
  const cases = Array.from(candidates, ([command, words]) => {
    const pattern = command === '' ? '*' : `${command} *`;
    return `    case '${pattern}'\n      string split -- ' ' '${words.join(' ')}'`;
  });
  return `function _tocsin
  set -l typed (commandline -opc)[2..]
  switch "$typed "
${cases.join('\n')}
  end
end
complete -c tocsin -a '(_tocsin)'
`;
}
