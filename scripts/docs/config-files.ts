import { webConfigDocs } from '../../src/api/web-auth/web-config.docs.ts';
import { webConfigSchema } from '../../src/api/web-auth/web-config.ts';
import { testFileDocs } from '../../src/tools/config-test/schema.docs.ts';
import { testFileSchema } from '../../src/tools/config-test/schema.ts';
import { clusterTlsDocs } from '../../src/app/cluster-tls.docs.ts';
import { clusterTlsSchema } from '../../src/app/cluster-tls.ts';
import { extensionsSchema } from '../../src/config/extend-config.ts';
import { mainFileDocs } from '../../src/config/schema.docs.ts';
import { fileSchema } from '../../src/config/schema.ts';
import { createMatcherParser } from '../../src/labels/matchers/matcher-parser.ts';
import { ConfigModel, type Section } from './config-model.ts';
import { extensionsFileDocs } from './extension-docs.ts';

export type ConfigFile = 'main' | 'extensions' | 'web' | 'test';

/** The root section of each configuration file. */
export function describeConfigFiles(): Record<ConfigFile | 'clusterTls', Section> {
  const parser = createMatcherParser('fallback');
  const model = new ConfigModel();
  return {
    main: model.file(fileSchema(parser), mainFileDocs),
    extensions: model.file(extensionsSchema(parser), extensionsFileDocs),
    web: model.file(webConfigSchema(), webConfigDocs),
    test: model.file(testFileSchema(parser), testFileDocs),
    clusterTls: model.file(clusterTlsSchema(), clusterTlsDocs),
  };
}
