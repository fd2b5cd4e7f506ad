<template title="PostgreSQL"
          description="Protects an existing PostgreSQL cluster with its configuration, or creates a new one.">
  <parameter name="VIRTUAL_IP"/>
  <parameter name="DIRECTORY" label="Data directory"/>
  <parameter name="CONFIGURATION" label="Configuration directory, which is replicated too" type="replicated" use="optional"/>
  <parameter name="TABLESPACES" label="Directories of tablespaces and of a linked pg_wal, which are replicated too" type="replicated" use="advanced"/>
  <parameter name="PORT" label="TCP port" type="port"/>
  <parameter name="DATABASE" label="Database and user to create for clients" type="name" use="optional"/>
  <parameter name="PASSWORD" label="Password of that user" when="DATABASE"/>
  <parameter name="CLIENTS" label="Network from which that user may connect" type="network" when="DATABASE"/>
  <parameter name="DATABASE_USER" label="Account that runs PostgreSQL" type="name" use="advanced"/>
  <parameter name="RECOVERY_TARGET" label="Seconds that crash recovery may take after a failover" use="advanced"/>
</template>
