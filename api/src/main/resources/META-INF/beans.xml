<?xml version="1.0" encoding="UTF-8"?>
<!-- Only classes with a scope are beans. The mode "annotated" would miss those that inherit theirs. -->
<beans xmlns="https://jakarta.ee/xml/ns/jakartaee" version="4.0" bean-discovery-mode="all">
  <trim/>
</beans>
