<template title="Samba"
          description="A file server for Windows clients, with its ACLs, accounts and identity.">
  <parameter name="VIRTUAL_IP"/>
  <parameter name="DIRECTORY" label="Directories to share"/>
  <parameter name="SIZE" label="Size of the image that will hold the files" type="size"/>
  <parameter name="SHARE" label="Name of the share" type="name"/>
  <parameter name="ACCOUNT" label="User to create for clients" type="name" use="optional"/>
  <parameter name="PASSWORD" label="Password of that user" when="ACCOUNT"/>
</template>
