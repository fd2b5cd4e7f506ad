<!DOCTYPE safe>
<safe>
  <!-- Address that clients use; all nodes have it. -->
  <macro name="VIRTUAL_IP" value="10.1.0.126"/>
  <macro name="PORT" value="80"/>
  <!-- The same on all nodes, like the pages that it names. -->
  <macro name="CONFIGURATION" value="/etc/nginx/nginx.conf"/>
  <!-- The distribution's unit, in which the server runs. Without one, the scripts start the server directly. -->
  <macro name="REPLACES" value=""/>
  <service mode="farm" recovery="escalate" boot="on">
    <farm>
      <!-- The lan of the virtual address is among them. -->
      <lan name="default"></lan>
    </farm>
    <vip>
      <interface_list>
        <interface check="on">
          <virtual_interface type="vmac_directed">
            <virtual_addr addr="%VIRTUAL_IP%" where="alias" check="on"/>
          </virtual_interface>
        </interface>
      </interface_list>
      <loadbalancing_list>
        <group name="FarmProto">
          <!-- on_addr keeps a client on its server, on_port shares out its connections too. -->
          <rule port="%PORT%" proto="tcp" filter="on_addr"/>
          <!-- For /safekit/mosaic.html, the page that shows which node answers. -->
          <rule port="9010" proto="tcp" filter="on_port"/>
        </group>
      </loadbalancing_list>
    </vip>
    <!-- The other nodes take this node's clients until nginx runs again. -->
    <errd polltimer="5s" detection="immediate" restart_grace="1s">
      <proc name="nginx" argregex="master process .* -c %CONFIGURATION% " class="both" action="stopstart"/>
    </errd>
    <!-- An answer that takes longer is cut off when nginx is stopped. -->
    <user nicestoptimeout="30s">
      <var name="CONFIGURATION" value="%CONFIGURATION%"/>
      <var name="REPLACES" value="%REPLACES%"/>
      <var name="APPLICATION_LOG" value="/var/log/nginx/error.log"/>
    </user>
    <check>
      <tcp ident="nginx" when="both" action="stopstart">
        <to addr="localhost" port="%PORT%"/>
      </tcp>
    </check>
  </service>
</safe>
