<!DOCTYPE safe>
<safe>
  <!-- template.xml describes the macros that safekit init asks for. -->
  <macro name="VIRTUAL_IP" value="10.1.0.126"/>
  <macro name="DIRECTORY" value="/var/lib/safekit-engines/docker"/>
  <macro name="SIZE" value="20G"/>
  <macro name="PORTS" value=""/>
  <!-- The differences from the original engine that are accepted. -->
  <macro name="ACCEPT" value=""/>
  <!-- The host name of the node whose engine was imported. No other node may have containers of its own. -->
  <macro name="IMPORTED_FROM" value=""/>
  <!-- The oldest major version of Docker that a node may have. -->
  <macro name="DOCKER_VERSION" value=""/>
  <!-- The data-root that Docker must choose on each node if daemon.json names none. -->
  <macro name="DEFAULT_ROOT" value=""/>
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
    <user>
      <var name="SELF_CONTAINED" value="yes"/>
      <var name="VIRTUAL_IP" value="%VIRTUAL_IP%"/>
      <var name="DIRECTORY" value="%DIRECTORY%"/>
      <var name="SIZE" value="%SIZE%"/>
      <var name="PORTS" value="%PORTS%"/>
      <var name="ACCEPT" value="%ACCEPT%"/>
      <var name="IMPORTED_FROM" value="%IMPORTED_FROM%"/>
      <var name="DOCKER_VERSION" value="%DOCKER_VERSION%"/>
      <var name="DEFAULT_ROOT" value="%DEFAULT_ROOT%"/>
    </user>
    <check>
      <custom ident="engine" when="prim" exec="checker" action="restart"/>
    </check>
  </service>
</safe>
