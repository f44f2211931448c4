<?xml version="1.0" encoding="UTF-8"?>
<arquillian xmlns="http://jboss.org/schema/arquillian">
  <defaultProtocol type="Servlet 5.0"/>
  <!-- ContainerBootstrapListener sets the properties in braces before the first test. -->
  <container qualifier="payara-micro" default="true">
    <configuration>
      <property name="randomHttpPort">true</property>
      <property name="autoBindHttp">true</property>
      <property name="clusterEnabled">false</property>
      <property name="outputToConsole">true</property>
      <property name="startupTimeoutInSeconds">400</property>
      <property name="cmdOptions">-Xmx768m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote ${candour.test.server-options}</property>
      <property name="extraMicroOptions">--nohazelcast --disablephonehome --unpackdir ${candour.test.runtime}</property>
    </configuration>
  </container>
</arquillian>
