<?xml version="1.0" encoding="UTF-8"?>
<payara-web-app>
  <!-- Prefer the application's libraries, because the server's Jackson is older. Third-party libraries are outside this
       directory, so that the server does not scan them. The manifest of class-path.jar lists them. -->
  <class-loader delegate="false" extra-class-path="../third-party/class-path.jar"/>
  <!-- Only our own JARs hold beans. -->
  <scanning-exclude>*</scanning-exclude>
  <scanning-include>platform-core-*</scanning-include>
  <scanning-include>tenant-config-*</scanning-include>
  <scanning-include>web-*</scanning-include>
  <scanning-include>api-*</scanning-include>
</payara-web-app>
