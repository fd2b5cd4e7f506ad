import type { RouteObject } from 'react-router';

const FirstTab = async () => (await import('./ModulePage')).FirstTab;

export const moduleRoute: RouteObject = {
  path: 'monitoring/modules/:module',
  lazy: { Component: async () => (await import('./ModulePage')).ModulePage },
  children: [
    { index: true, lazy: { Component: FirstTab } },
    { path: 'nodes/:node?', lazy: { Component: FirstTab } },
    {
      path: 'overview',
      lazy: { Component: async () => (await import('./OverviewTab')).OverviewTab },
    },
    {
      path: 'nodes/:node/logs',
      lazy: { Component: async () => (await import('./log/LogTab')).LogTab },
    },
    {
      path: 'nodes/:node/application',
      lazy: { Component: async () => (await import('./ApplicationLogTab')).ApplicationLogTab },
    },
    {
      path: 'nodes/:node/services',
      lazy: { Component: async () => (await import('./ServicesTab')).ServicesTab },
    },
    {
      path: 'nodes/:node/resources',
      lazy: { Component: async () => (await import('./resources/ResourcesTab')).ResourcesTab },
    },
    {
      path: 'nodes/:node/replication',
      lazy: {
        Component: async () => (await import('./replication/ReplicationTab')).ReplicationTab,
      },
    },
    {
      path: 'nodes/:node/information',
      lazy: { Component: async () => (await import('./InformationTab')).InformationTab },
    },
    {
      path: 'timeline',
      lazy: { Component: async () => (await import('./timeline/TimelineTab')).TimelineTab },
    },
    { path: 'health', lazy: { Component: async () => (await import('./HealthTab')).HealthTab } },
    { path: 'undo', lazy: { Component: async () => (await import('../undo/UndoTab')).UndoTab } },
    {
      path: 'backups',
      lazy: { Component: async () => (await import('../bucket/BackupsTab')).BackupsTab },
    },
    {
      path: 'replica',
      lazy: { Component: async () => (await import('../replica/ReplicaTab')).ReplicaTab },
    },
    {
      path: 'drill',
      lazy: { Component: async () => (await import('../drill/DrillTab')).DrillTab },
    },
    {
      path: 'quarantine',
      lazy: { Component: async () => (await import('./quarantine/QuarantineTab')).QuarantineTab },
    },
    { path: 'whatif', lazy: { Component: async () => (await import('./WhatIfTab')).WhatIfTab } },
  ],
};
