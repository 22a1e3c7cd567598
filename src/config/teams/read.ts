import { basename, extname } from 'node:path';
import { CodedError, messageOf } from '../../base/errors.ts';
import { readYamlDirectory, type YamlDirectory } from '../../base/node/yaml-directory.ts';
import { MAX_DOCUMENT_LENGTH } from '../../go/yaml/document.ts';
import { combinedText } from '../extension-files/read.ts';

/** In characters. It is the size of a Kubernetes ConfigMap, and keeps one file from using up the limit of the directory. */
const MAX_TEAM_FILE_LENGTH = 1024 * 1024;
/** The required key of a team file, in YAML or JSON. */
const ROUTE_KEY = /^route:|"route":/m;

/** The contents of `teams.directory`. */
export interface TeamsText extends YamlDirectory {
  readonly directory: string;
}

/** @throws if the directory as a whole is unusable */
export async function readTeams(directory: string): Promise<TeamsText> {
  const limits = { maxLength: MAX_DOCUMENT_LENGTH, maxFileLength: MAX_TEAM_FILE_LENGTH };
  try {
    return {
      directory,
      ...(await readYamlDirectory(directory, { ...limits, content: ROUTE_KEY })),
    };
  } catch (error) {
    throw new CodedError('config-unreadable', `teams.directory: ${messageOf(error)}`, {
      cause: error,
    });
  }
}

export function teamNameOf(file: string): string {
  return basename(file, extname(file));
}

/** The teams' part of the extensions hash. It covers the files on disk, so replicas agree whichever version they run. */
export function combinedTeamsText(teams: TeamsText): string {
  const unreadable = teams.unreadable.map(({ file }) => basename(file));
  return `\0${combinedText(teams)}${unreadable.join('\0')}`;
}
