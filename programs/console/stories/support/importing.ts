import type { Lab } from './lab';
import { addTemplate } from './modules';

const TEMPLATE = {
  'conf/template.xml': `<template title="Tiny server" description="Copies nothing, slowly.">
    <parameter name="FROM" label="Server to copy" use="optional"/>
    <parameter name="VIRTUAL_IP"/>
    <parameter name="DIRECTORY" label="Directory for the image"/>
  </template>`,
  'conf/userconfig.xml': `<safe>
    <macro name="VIRTUAL_IP" value="10.1.0.126"/>
    <macro name="DIRECTORY" value="/nowhere"/>
    <macro name="FROM" value=""/>
    <service mode="mirror">
      <heart timeout="12s"><heartbeat name="default"/></heart>
      <rfs><replicated dir="%DIRECTORY%" image="64M"/></rfs>
      <user><var name="SELF_CONTAINED" value="yes"/><var name="DIRECTORY" value="%DIRECTORY%"/></user>
    </service>
  </safe>`,
  'bin/setup': `[ $1 != discover ] || { echo "$FROM" >>$SAFE/sources; echo "DIRECTORY=$(dirname $SAFE)/$SAFEMODULE-image"; }`,
  'bin/import': `case $1 in
    plan)
      [ "$FROM" != nfs ] || { echo 'An NFS server cannot move.'; exit 1; }
      echo "Copy 12 GiB from $FROM."; echo 'Stay on the node: ssh.service' ;;
    copy)
      echo 'Copied 40%'
      until [ -e $SAFE/copied ]; do sleep 0.2; done
      mkdir -p $SAFEUSERVAR/import; touch $SAFEUSERVAR/import/pending ;;
    esac`,
  'bin/start_prim': 'rm -f $SAFEUSERVAR/import/pending',
  'bin/report': `tr '|' '\\t' <$DIRECTORY/report`,
  'bin/application_log': 'cat $DIRECTORY/journal',
};

/**
 * Adds a template with the scripts of server.safe, but no server. Its copy lasts until SAFE/copied
 * exists, and SAFE/sources lists the hosts that it was asked to examine.
 */
export function addImportingTemplate(lab: Lab) {
  return addTemplate(lab, 'tiny', TEMPLATE);
}
