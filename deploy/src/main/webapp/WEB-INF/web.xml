<?xml version="1.0" encoding="UTF-8"?>
<web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
  <display-name>Candour</display-name>

  <!-- For errors that the application does not handle: the server's default pages would expose exceptions and SQL. -->
  <error-page>
    <error-code>404</error-code>
    <location>/not-found.html</location>
  </error-page>
  <error-page>
    <location>/problem.html</location>
  </error-page>
  <servlet>
    <servlet-name>plain</servlet-name>
    <servlet-class>org.apache.catalina.servlets.DefaultServlet</servlet-class>
  </servlet>
  <servlet-mapping>
    <servlet-name>plain</servlet-name>
    <url-pattern>/problem.html</url-pattern>
    <url-pattern>/not-found.html</url-pattern>
  </servlet-mapping>

  <!-- Declared so that it starts first. At start-up, Payara 7 fills the @Context fields of CDI providers
       only in the first REST application. -->
  <servlet>
    <servlet-name>pages</servlet-name>
    <servlet-class>org.glassfish.jersey.servlet.ServletContainer</servlet-class>
    <init-param>
      <param-name>jakarta.ws.rs.Application</param-name>
      <param-value>org.candour.web.WebApplication</param-value>
    </init-param>
    <load-on-startup>0</load-on-startup>
    <async-supported>true</async-supported>
  </servlet>
  <servlet-mapping>
    <servlet-name>pages</servlet-name>
    <url-pattern>/*</url-pattern>
  </servlet-mapping>

  <!-- Has no mapping: it exists only to be initialised last. -->
  <servlet>
    <servlet-name>started</servlet-name>
    <servlet-class>org.candour.deploy.jobs.StartupMarkerServlet</servlet-class>
    <load-on-startup>2147483647</load-on-startup>
  </servlet>

  <session-config>
    <cookie-config>
      <http-only>true</http-only>
    </cookie-config>
    <tracking-mode>COOKIE</tracking-mode>
  </session-config>
</web-app>
