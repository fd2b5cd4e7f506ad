import { Button } from '@patternfly/react-core';
import ArrowUpIcon from '@patternfly/react-icons/dist/esm/icons/arrow-up-icon';
import PauseIcon from '@patternfly/react-icons/dist/esm/icons/pause-icon';
import PlayIcon from '@patternfly/react-icons/dist/esm/icons/play-icon';
import { useMutation, useQuery } from '@tanstack/react-query';
import { type HTMLAttributes, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useLive, useLiveQuery } from '../../live/hooks';
import { ErrorAlert } from '../../ui/ErrorAlert';
import { FromNode } from '../FromNode';
import { useTab, useUrlState } from '../tab';
import { countNew, isFiltered, type LogFilter, type LogPage } from './log';
import { LogTable } from './LogTable';
import { logQuery, readLog } from './queries';

/** Verbose lines, and those of other nodes in a cluster without a key, have no event. */
const POLL_MS = 5_000;

interface Props {
  filter: LogFilter;
  /** Shows the page before this line instead of the newest one. */
  before?: number;
  selected?: number;
}

/** One page of the log. It takes new lines only while nothing suggests that it is being read. */
export function LogLines({ filter, before, selected }: Props) {
  const { t } = useTranslation('module');
  const { module, node } = useTab();
  const [, update] = useUrlState();
  const box = useRef<HTMLDivElement>(null);
  const [isPaused, setPaused] = useState(false);
  const reading = useReading();
  const latest = useLatest(filter);
  const older = useQuery({
    ...logQuery(module, node.name, { ...filter, before }),
    enabled: before !== undefined && !node.isDown,
  });
  const isHeld = isPaused || reading.isReading || before !== undefined || selected !== undefined;
  const status = isPaused ? 'paused' : isHeld ? 'held' : 'following';
  const [seen, setSeen] = useState(latest.data);
  if (seen !== latest.data && (!isHeld || !seen)) setSeen(latest.data);
  const query = before === undefined ? { ...latest, data: seen } : older;

  const turnTo = (before?: number) => {
    if (before === undefined) setSeen(latest.data);
    update({ before, line: undefined }, false);
    box.current?.scrollTo(0, 0);
    reading.end();
  };
  const togglePause = () => {
    if (isPaused) turnTo();
    setPaused(!isPaused);
  };
  return (
    <div className="sk-module-stack sk-log">
      <div className="sk-module-row">
        <Button
          variant="control"
          size="sm"
          icon={isPaused ? <PlayIcon /> : <PauseIcon />}
          onClick={togglePause}
        >
          {t(isPaused ? 'log.resume' : 'log.pause')}
        </Button>
        <div role="status" className="sk-log-status">
          <NewLines seen={seen} latest={latest.data} status={status} onShow={() => turnTo()} />
        </div>
        <Pager filter={filter} page={query.data} isFirst={before === undefined} turnTo={turnTo} />
      </div>
      <div
        ref={box}
        role="region"
        aria-label={t('log.of', { node: node.name })}
        tabIndex={0}
        className="sk-log-box"
        {...reading.handlers}
      >
        <FromNode node={node} query={query}>
          {({ lines }) =>
            lines.length > 0 ? (
              <LogTable lines={lines} selected={selected} onSelect={(line) => update({ line })} />
            ) : (
              <p className="sk-log-empty sk-subtle">
                {t(isFiltered(filter) || before !== undefined ? 'log.noMatch' : 'log.empty')}
              </p>
            )
          }
        </FromNode>
      </div>
    </div>
  );
}

function useLatest(filter: LogFilter) {
  const { module, node } = useTab();
  return useLiveQuery(
    { ...logQuery(module, node.name, filter), enabled: !node.isDown, refetchInterval: POLL_MS },
    (event) => event.type === 'LOG' && event.module === module && event.node === node.name,
  );
}

/** Whether the user has scrolled the lines, points at them, or has the focus in them. */
function useReading() {
  const [isScrolled, setScrolled] = useState(false);
  const [isPointedAt, setPointedAt] = useState(false);
  const [hasFocus, setFocus] = useState(false);
  const handlers: HTMLAttributes<HTMLElement> = {
    onScroll: (event) => setScrolled(event.currentTarget.scrollTop > 0),
    onPointerEnter: () => setPointedAt(true),
    // A finger leaves while its owner is still reading.
    onPointerLeave: (event) => setPointedAt(event.pointerType === 'touch'),
    onFocus: () => setFocus(true),
    onBlur: (event) => setFocus(event.currentTarget.contains(event.relatedTarget)),
  };
  const end = () => {
    setPointedAt(false);
    setFocus(false);
  };
  return { isReading: isScrolled || isPointedAt || hasFocus, handlers, end };
}

interface NewLinesProps {
  seen?: LogPage;
  latest?: LogPage;
  status: 'following' | 'held' | 'paused';
  onShow: () => void;
}

function NewLines({ seen, latest, status, onShow }: NewLinesProps) {
  const { t } = useTranslation('module');
  const { node } = useTab();
  const isStale = useLive((live) => live.staleSince !== undefined);
  if (!seen || !latest) return null;
  const { count, isExact } = countNew(seen, latest);
  if (count > 0) {
    return (
      <Button size="sm" icon={<ArrowUpIcon />} onClick={onShow}>
        {t(isExact ? 'log.newLines' : 'log.manyNewLines', { count })}
      </Button>
    );
  }
  if (node.isDown || isStale) return null;
  return <span className="sk-subtle">{t(`log.${status}`)}</span>;
}

interface PagerProps {
  filter: LogFilter;
  page?: LogPage;
  isFirst: boolean;
  turnTo: (before?: number) => void;
}

function Pager({ filter, page, isFirst, turnTo }: PagerProps) {
  const { t } = useTranslation('module');
  const { module, node } = useTab();
  const newer = useMutation({
    mutationFn: () => readLog(module, node.name, { ...filter, after: page?.lines[0]?.id ?? 0 }),
    gcTime: 0,
  });
  const showNewer = () =>
    newer.mutate(undefined, {
      onSuccess: ({ lines: [newest], more }) => turnTo(more && newest ? newest.id + 1 : undefined),
    });
  if (isFirst && !page?.more) return null;
  const look = { variant: 'link', size: 'sm' } as const;
  return (
    <>
      <nav aria-label={t('log.pages')}>
        <Button {...look} isAriaDisabled={isFirst} onClick={() => turnTo()}>
          {t('paging.newest')}
        </Button>
        <Button {...look} isAriaDisabled={isFirst || node.isDown} onClick={showNewer}>
          {t('paging.newer')}
        </Button>
        <Button
          {...look}
          isAriaDisabled={!page?.more || node.isDown}
          onClick={() => turnTo(page?.lines.at(-1)?.id)}
        >
          {t('paging.older')}
        </Button>
      </nav>
      {newer.error && <ErrorAlert error={newer.error} onRetry={showNewer} />}
    </>
  );
}
