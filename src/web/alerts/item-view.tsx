import { memo } from 'react';
import type { ReactElement } from 'react';
import { useT } from '../i18n/i18n.tsx';
import { GroupLine } from './group-line.tsx';
import type { Item, ItemActions } from './items.ts';
import { SectionLine } from './section-line.tsx';
import { AlertLine, ColumnsLine } from './table-lines.tsx';

export const ItemView = memo(function ItemView({
  item,
  opened,
  actions,
}: {
  readonly item: Item;
  readonly opened: boolean;
  readonly actions: ItemActions;
}): ReactElement {
  const t = useT();
  switch (item.kind) {
    case 'section':
      return <SectionLine section={item.section} />;
    case 'group':
      return <GroupLine item={item} actions={actions} />;
    case 'columns':
      return <ColumnsLine item={item} />;
    case 'alert':
      return <AlertLine item={item} opened={opened} actions={actions} />;
    case 'pending alert':
    case 'pending group':
      return <div className="pending" aria-label={t('loading')} />;
  }
});
