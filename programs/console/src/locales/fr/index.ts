import common from './common.json';
import shell from './shell.json';
import monitoring from './monitoring.json';
import actions from './actions.json';
import module from './module.json';
import cluster from './cluster.json';
import modules from './modules.json';
import wizard from './wizard.json';
import drill from './drill.json';
import bucket from './bucket.json';
import replica from './replica.json';
import undo from './undo.json';
import change from './change.json';
import form from './form.json';
import protection from './protection.json';
import access from './access.json';
import notifications from './notifications.json';
import type english from '../en';

export default {
  common,
  shell,
  monitoring,
  actions,
  module,
  drill,
  bucket,
  replica,
  undo,
  cluster,
  modules,
  wizard,
  change,
  form,
  protection,
  access,
  notifications,
} satisfies typeof english;
