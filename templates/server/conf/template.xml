<template title="Whole server" import="server"
          description="Copies a running Linux server and runs it as a system container, with everything that is installed on it. The other node needs none of its applications.">
  <parameter name="FROM" label="Server to copy over SSH, as HOST or USER@HOST (none: this node)" use="optional"/>
  <parameter name="VIRTUAL_IP" label="Address for the clients (the server's own, or an unused one)"/>
  <parameter name="DIRECTORY" label="Directory for the image on the nodes"/>
  <parameter name="SIZE" label="Size of the image, which can grow later" type="size"/>
  <parameter name="PORTS" label="TCP ports to check" use="optional"/>
  <parameter name="MEMORY" label="Memory limit" type="size" use="advanced"/>
  <parameter name="CPUS" label="Limit on the number of CPUs that it keeps busy" type="number" use="advanced"/>
  <parameter name="MAC" label="MAC address that the switch sees (by default, a test decides)" choices="own node" use="advanced"/>
  <parameter name="ACCEPT" label="Differences in the rehearsal that you accept, separated by commas, or all" use="advanced"/>
  <parameter name="EXCLUDE" label="Directories that are not copied, separated by commas" use="advanced"/>
  <parameter name="NODE_UNITS" label="Further systemd units that belong to the machine, and do not move" use="advanced"/>
</template>
