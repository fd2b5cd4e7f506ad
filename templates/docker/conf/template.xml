<template title="Docker engine" import="docker"
          description="Protects this node's Docker engine as it is: images, volumes, networks, bind mounts and Compose projects.">
  <parameter name="VIRTUAL_IP"/>
  <parameter name="DIRECTORY" label="Empty directory for the image that will hold the engine's data"/>
  <parameter name="SIZE" label="Size of that image, which can grow later" type="size"/>
  <parameter name="PORTS" label="Published TCP ports to check, separated by commas" use="optional"/>
  <parameter name="ACCEPT" label="Differences that you accept, separated by commas, or all" use="advanced"/>
</template>
