<template title="Whole server" import="server"
          description="Copies a running Linux server and runs it as a system container, with everything that is installed on it. The other node needs none of its applications.">
  <parameter name="FROM" label="Server to copy over SSH, as HOST or USER@HOST (none: this node)" use="optional"/>
  <parameter name="VIRTUAL_IP" label="Virtual IP address (unused, or that of the server copied over SSH)"/>
  <parameter name="DIRECTORY" label="Directory for the image on the nodes"/>
  <parameter name="SIZE" label="Size of the image, which can grow later" type="size"/>
  <parameter name="PORTS" label="TCP ports to check" use="optional"/>
  <parameter name="EXCLUDE" label="Directories that are not copied, separated by commas" use="advanced"/>
  <parameter name="NODE_UNITS" label="Further systemd units that belong to the machine, and do not move" use="advanced"/>
</template>
