import { useStatus } from '../live/hooks';
import type { ModuleView } from '../live/moduleView';
import { useModule } from '../live/useModules';
import { ModuleCard } from '../monitoring/ModuleCard';
import { Problems } from '../monitoring/Problems';
import { RecentIncidents } from '../monitoring/RecentIncidents';
import { isUrgent, type Matter } from '../monitoring/verdict';
import { useTab } from './tab';

/** Where the module runs, what is wrong with it, and what has happened to it. */
export function OverviewTab() {
  const view = useModule(useTab().module);
  const matters = useStatus().data?.matters ?? [];
  if (!view) return null;
  const own = concerning(view, matters);
  const isSplit = own.some(isUrgent);
  const problems = <Problems matters={own} isStale={view.staleSince !== undefined} />;
  return (
    <div className="sk-module-overview">
      <div className="sk-cluster" data-split={isSplit || undefined}>
        {isSplit && problems}
        <div className="sk-cluster__main">
          <ModuleCard view={view} />
          {!isSplit && problems}
          <RecentIncidents modules={[view]} />
        </div>
      </div>
    </div>
  );
}

/** The module's own problems, and those of its nodes. */
function concerning({ module, nodes }: ModuleView, matters: Matter[]): Matter[] {
  return matters.filter((each) =>
    each.module ? each.module === module : nodes.some(({ node }) => node === each.node),
  );
}
