<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE glassfish-web-app PUBLIC "-//GlassFish.org//DTD GlassFish Application Server 3.1 Servlet 3.0//EN" "http://glassfish.org/dtds/glassfish-web-app_3_0-1.dtd">
<glassfish-web-app>
  <!-- Prefer the application's libraries, because the server's Jackson is older. Third-party libraries are outside this
       directory, so that the server does not scan them. The manifest of class-path.jar lists them. -->
  <class-loader delegate="false" extra-class-path="../third-party/class-path.jar"/>
  <!-- Only our own JARs hold beans. An upgrade that was unpacked over an earlier release leaves others beside them. -->
  <scanning-exclude>*</scanning-exclude>
  <scanning-include>platform-core-*</scanning-include>
  <scanning-include>tenant-config-*</scanning-include>
  <scanning-include>web-*</scanning-include>
  <scanning-include>api-*</scanning-include>
</glassfish-web-app>
