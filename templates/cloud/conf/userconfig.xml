<!DOCTYPE safe>
<safe>
  <!-- template.xml describes the macros that safekit init asks for. -->
  <macro name="ADDRESS" value=""/>
  <macro name="PORT" value=""/>
  <macro name="DIRECTORY" value="/srv/data"/>
  <macro name="SERVICES" value=""/>
  <service mode="mirror" recovery="escalate" boot="on">
    <heart>
      <heartbeat name="default"></heartbeat>
    </heart>
    <rfs verify_days="30" async="none" stalltimeout="6s">
      <replicated dir="%DIRECTORY%"/>
    </rfs>
    <user>
      <var name="DIRECTORY" value="%DIRECTORY%"/>
      <var name="SERVICES" value="%SERVICES%"/>
      <!-- Opens port 9010 for the load balancer. -->
      <var name="HEALTH_PROBE" value="yes"/>
    </user>
    <errd polltimer="5s" detection="immediate">
      <services names="%SERVICES%" class="prim" action="restart"/>
    </errd>
  </service>
</safe>
