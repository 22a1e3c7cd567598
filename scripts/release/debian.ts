import { execFileSync } from 'node:child_process';
import {
  chmodSync,
  copyFileSync,
  cpSync,
  globSync,
  mkdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import type { Platform } from './platforms.ts';
import { openToAll } from './program.ts';
import type { Release } from './sbom.ts';

/** dpkg requires a maintainer, also in a build that is not published. */
const LOCAL_MAINTAINER = 'Local build <root@localhost>';

/** Builds the Debian package from the tarball directory of the same platform. Requires dpkg-deb. */
export function makeDebianPackage(
  tarball: string,
  file: string,
  { release, platform }: { readonly release: Release; readonly platform: Platform },
): void {
  const root = `${tarball}.deb`;
  rmSync(root, { recursive: true, force: true });
  const targetPath = (path: string): string => {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    return join(root, path);
  };
  for (const part of ['dist', 'lib', 'package.json'])
    cpSync(join(tarball, part), targetPath(`usr/lib/tocsin/${part}`), { recursive: true });
  cpSync(join(tarball, 'schema'), targetPath('usr/share/tocsin/schema'), { recursive: true });
  symlinkSync('../lib/tocsin/dist/tocsin', targetPath('usr/bin/tocsin'));
  // postinst copies these two files to /etc. As conffiles, a new version of an edited one would stop an upgrade at a prompt.
  copyFileSync(join(tarball, 'tocsin.yml'), targetPath('usr/share/tocsin/tocsin.yml'));
  copyFileSync('deploy/debian/defaults', targetPath('usr/share/tocsin/defaults'));
  mkdirSync(targetPath('etc/tocsin'));
  copyFileSync(
    join(tarball, 'tocsin.service'),
    targetPath('usr/lib/systemd/system/tocsin.service'),
  );
  const manual = gzipSync(readFileSync(join(tarball, 'tocsin.1')), { level: 9 });
  writeFileSync(targetPath('usr/share/man/man1/tocsin.1.gz'), manual);
  const licences = ['LICENSE', 'THIRD-PARTY-LICENSES.txt'].map((name) =>
    readFileSync(join(tarball, name), 'utf8'),
  );
  writeFileSync(targetPath('usr/share/doc/tocsin/copyright'), licences.join('\n'));
  writeControl(root, { release, platform });
  openToAll(root);
  build(root, file, release.date);
  rmSync(root, { recursive: true });
}

function writeControl(
  root: string,
  { release, platform }: { readonly release: Release; readonly platform: Platform },
): void {
  const directory = join(root, 'DEBIAN');
  mkdirSync(directory);
  const files = globSync(`${root}/usr/**`, { withFileTypes: true }).filter((e) => e.isFile());
  const bytes = files.reduce((sum, { parentPath, name }) => {
    return sum + readFileSync(join(parentPath, name)).length;
  }, 0);
  const homepage = release.sourceUrl === undefined ? '' : `Homepage: ${release.sourceUrl}\n`;
  const control = `Package: tocsin
Version: ${release.version}
Architecture: ${platform.debian}
Maintainer: ${release.maintainer ?? LOCAL_MAINTAINER}
${homepage}Section: net
Priority: optional
Installed-Size: ${Math.ceil(bytes / 1024)}
Depends: libc6 (>= 2.28), libgcc-s1, libstdc++6, passwd
Description: notification router for alerts
 Takes alerts from Prometheus, groups them and sends the notifications by mail,
 webhook, chat and paging services. Compatible with Prometheus Alertmanager:
 the same configuration file, flags, API and gossip between replicas.
`;
  writeFileSync(join(directory, 'control'), control);
  for (const script of ['postinst', 'prerm', 'postrm']) {
    copyFileSync(join('deploy/debian', script), join(directory, script));
    chmodSync(join(directory, script), 0o755);
  }
}

function build(root: string, file: string, date: string): void {
  // dpkg-deb clamps timestamps to this date.
  const env = { ...process.env, SOURCE_DATE_EPOCH: String(Date.parse(date) / 1000) };
  const options = ['--root-owner-group', '-Zxz', '-z0', '--threads-max=1'];
  execFileSync('dpkg-deb', [...options, '--build', root, file], { env, stdio: 'pipe' });
}
