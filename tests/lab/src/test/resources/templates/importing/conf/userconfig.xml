<!DOCTYPE safe>
<safe>
  <macro name="VIRTUAL_IP" value="10.1.0.126"/>
  <macro name="DIRECTORY" value="/srv/importing"/>
  <macro name="SIZE" value="1G"/>
  <macro name="PORTS" value="1"/>
  <service mode="mirror" boot="on">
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
    <rfs>
      <replicated dir="%DIRECTORY%" image="%SIZE%"/>
    </rfs>
    <user>
      <var name="DIRECTORY" value="%DIRECTORY%"/>
      <var name="SIZE" value="%SIZE%"/>
      <var name="PORTS" value="%PORTS%"/>
      <var name="SELF_CONTAINED" value="yes"/>
    </user>
  </service>
</safe>
