import { SearchInput, ToggleGroup, ToggleGroupItem } from '@patternfly/react-core';
import { replaceEqualDeep } from '@tanstack/react-query';
import { memo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { ModuleView } from '../live/moduleView';
import { preference } from '../ui/preferences';
import { ModuleCard, ModuleRow } from './ModuleCard';

/** With more modules, the list is the default. */
const MAX_DIAGRAMS = 3;
/** With more modules, there is a filter. */
const FEW = 6;

const display = preference('monitoring', ['auto', 'diagrams', 'list']);

export function ModuleList({ modules }: { modules: ModuleView[] }) {
  const { t } = useTranslation('monitoring');
  const [filter, setFilter] = useState('');
  const chosen = display.useValue();
  const hasMany = modules.length > FEW;
  const isList = modules.length > (chosen === 'auto' ? MAX_DIAGRAMS : 1) && chosen !== 'diagrams';
  const wanted = hasMany ? filter.trim().toLowerCase() : '';
  const shown = modules.filter(({ module }) => module.toLowerCase().includes(wanted));
  return (
    <section className="sk-modules" aria-label={t('modules.title')}>
      {modules.length > 1 && (
        <Controls isList={isList} filter={hasMany ? filter : undefined} onFilter={setFilter} />
      )}
      {shown.length === 0 && <p role="status">{t('modules.noMatch', { filter })}</p>}
      <div
        className={isList ? 'sk-panel sk-rows' : 'sk-modules__cards'}
        hidden={shown.length === 0}
      >
        {shown.map((view) => (
          <Module key={view.module} view={view} isRow={isList} />
        ))}
      </div>
    </section>
  );
}

interface ControlsProps {
  isList: boolean;
  filter?: string;
  onFilter: (filter: string) => void;
}

const Controls = memo(function Controls({ isList, filter, onFilter }: ControlsProps) {
  const { t } = useTranslation('monitoring');
  return (
    <div className="sk-modules__controls">
      <h2>{t('modules.title')}</h2>
      {filter !== undefined && (
        <SearchInput
          aria-label={t('modules.filter')}
          placeholder={t('modules.filter')}
          resetButtonLabel={t('modules.clearFilter')}
          value={filter}
          onChange={(_, value) => onFilter(value)}
          onClear={() => onFilter('')}
        />
      )}
      <ToggleGroup isCompact aria-label={t('modules.display')}>
        {(['diagrams', 'list'] as const).map((each) => (
          <ToggleGroupItem
            key={each}
            text={t(`modules.${each}`)}
            isSelected={isList === (each === 'list')}
            onChange={() => display.set(each)}
          />
        ))}
      </ToggleGroup>
    </div>
  );
});

/** Every event computes all views anew, but only a module whose view differs is rendered. */
const Module = memo(
  function Module({ isRow, view }: { view: ModuleView; isRow: boolean }) {
    return isRow ? <ModuleRow view={view} /> : <ModuleCard view={view} />;
  },
  (before, after) => replaceEqualDeep(before, after) === before,
);
