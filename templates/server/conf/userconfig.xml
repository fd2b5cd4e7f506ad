<!DOCTYPE safe>
<safe>
  <!-- template.xml describes the macros that safekit init asks for. -->
  <macro name="VIRTUAL_IP" value="10.1.0.126"/>
  <macro name="DIRECTORY" value="/var/lib/safekit-servers/server"/>
  <macro name="SIZE" value="20G"/>
  <macro name="PORTS" value=""/>
  <!-- Limits, such as 8G and 2. They change while the server runs. -->
  <macro name="MEMORY" value=""/>
  <macro name="CPUS" value=""/>
  <!-- With yes, root in the server is root on the node. init proposes no. -->
  <macro name="PRIVILEGED" value="yes"/>
  <!-- For a server that keeps its addresses: NAME,MAC,NETWORK for each interface. -->
  <macro name="INTERFACES" value=""/>
  <!-- Which MAC address the switch sees: own or node. If it is empty, the import's test decides. -->
  <macro name="MAC" value=""/>
  <!-- The primary raises these settings of its kernel for the server. -->
  <macro name="KERNEL_SETTINGS" value=""/>
  <!-- The differences from the original server that are accepted. -->
  <macro name="ACCEPT" value=""/>
  <!-- Further options of systemd-nspawn, for example to bind a device of the node. -->
  <macro name="NSPAWN_OPTIONS" value=""/>
  <!-- These matter only until the first start. -->
  <macro name="FROM" value=""/>
  <macro name="NODE_IP" value=""/>
  <macro name="EXCLUDE" value=""/>
  <macro name="NODE_UNITS" value=""/>
  <service mode="mirror" recovery="escalate" boot="on">
    <heart>
      <heartbeat name="default"></heartbeat>
    </heart>
    <vip>
      <interface_list>
        <interface check="on">
          <real_interface>
            <virtual_addr addr="%VIRTUAL_IP%" where="one_side_alias" check="on"/>
          </real_interface>
        </interface>
      </interface_list>
    </vip>
    <rfs verify_days="30" async="none" stalltimeout="6s">
      <replicated dir="%DIRECTORY%" image="%SIZE%"/>
    </rfs>
    <user nicestoptimeout="600s">
      <var name="SELF_CONTAINED" value="yes"/>
      <var name="VIRTUAL_IP" value="%VIRTUAL_IP%"/>
      <var name="DIRECTORY" value="%DIRECTORY%"/>
      <var name="SIZE" value="%SIZE%"/>
      <var name="PORTS" value="%PORTS%"/>
      <var name="MEMORY" value="%MEMORY%"/>
      <var name="CPUS" value="%CPUS%"/>
      <var name="PRIVILEGED" value="%PRIVILEGED%"/>
      <var name="INTERFACES" value="%INTERFACES%"/>
      <var name="MAC" value="%MAC%"/>
      <var name="KERNEL_SETTINGS" value="%KERNEL_SETTINGS%"/>
      <var name="ACCEPT" value="%ACCEPT%"/>
      <var name="NSPAWN_OPTIONS" value="%NSPAWN_OPTIONS%"/>
      <var name="FROM" value="%FROM%"/>
      <var name="NODE_IP" value="%NODE_IP%"/>
      <var name="EXCLUDE" value="%EXCLUDE%"/>
      <var name="NODE_UNITS" value="%NODE_UNITS%"/>
    </user>
    <check>
      <custom ident="server" when="prim" exec="checker" action="restart"/>
    </check>
  </service>
</safe>
