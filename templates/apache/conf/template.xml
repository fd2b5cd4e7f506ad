<template title="Apache HTTP Server"
          description="Protects a web server with its sites, uploads and configuration.">
  <parameter name="VIRTUAL_IP"/>
  <parameter name="DIRECTORY" label="Directories of its sites"/>
  <parameter name="CONFIGURATION" label="Configuration directory, which is replicated too" type="replicated" use="optional"/>
  <parameter name="SESSIONS" label="Directory of PHP's sessions, which is replicated too" type="replicated" use="advanced"/>
  <parameter name="PORT" label="TCP port on which Apache listens" type="port"/>
</template>
