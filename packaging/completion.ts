/** Generates Bash completion from the command definitions. */

import { COMMANDS, type CommandInfo, VALUES } from '../proxy/core/cli/commands.ts';

const commands: readonly CommandInfo[] = COMMANDS;

export function formatBashCompletion(): string {
  const groups = [...new Set(commands.map(({ name }) => name.split(' ')[0] ?? ''))];
  const valueOptions = (takesFile: boolean): string =>
    Object.entries(VALUES)
      .filter(([, { placeholder }]) => (placeholder === 'FILE') === takesFile)
      .map(([name]) => `--${name}`)
      .join('|');
  const subcommandCases = groups
    .filter((group) => subcommandsOf(group).length > 0)
    .map((group) => `    '${group} ') words='${subcommandsOf(group).join(' ')}' ;;`);
  // Longer names come first, so that "history export" does not match "history".
  const optionCases = commands
    .toSorted((a, b) => b.name.length - a.name.length)
    .map(({ name, options, operand }) => {
      const flags = [...options, 'help'].map((option) => `--${option}`).join(' ');
      return `    '${name} '*) options='${flags}'${operand?.name === 'FILE' ? ' files=1' : ''} ;;`;
    });
  return `# Bash completion for rollcall
_rollcall() {
  local current=\${COMP_WORDS[COMP_CWORD]} typed='' words='' options='' files='' word
  COMPREPLY=()
  for word in "\${COMP_WORDS[@]:1:COMP_CWORD-1}"; do typed+="$word "; done
  case \${typed#help } in
    '') words='${groups.join(' ')} help' options='--help --version' ;;
${subcommandCases.join('\n')}
  esac
  case $typed in
${optionCases.join('\n')}
  esac
  case \${COMP_WORDS[COMP_CWORD-1]} in
    ${valueOptions(true)}) words='' options='' files=1 ;;
    ${valueOptions(false)}) return ;;
  esac
  if [[ $files && $current != -* ]]; then
    compopt -o filenames 2>/dev/null
    mapfile -t COMPREPLY < <(compgen -f -- "$current")
    return
  fi
  if [[ $current == -* || ! $words ]]; then words=$options; fi
  mapfile -t COMPREPLY < <(compgen -W "$words" -- "$current")
}
complete -F _rollcall rollcall
`;
}

const subcommandsOf = (group: string): string[] =>
  commands.filter(({ name }) => name.startsWith(`${group} `)).map(({ name }) => name.slice(group.length + 1));
