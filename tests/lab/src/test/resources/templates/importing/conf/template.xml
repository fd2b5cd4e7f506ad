<template title="Importing" description="Copies the directory source of the host's disk.">
  <parameter name="VIRTUAL_IP"/>
  <parameter name="DIRECTORY"/>
  <parameter name="SIZE" type="size"/>
  <parameter name="PORTS" use="optional"/>
</template>
