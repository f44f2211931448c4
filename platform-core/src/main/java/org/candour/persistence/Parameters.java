package org.candour.persistence;

import java.util.HashMap;
import java.util.Map;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;

/** The named parameters of one JPA query. Every query calls its partnership {@code :p}. */
record Parameters(Map<String, Object> values) {
  static Parameters none() {
    return new Parameters(new HashMap<>());
  }

  static Parameters of(String name, Object value) {
    return none().and(name, value);
  }

  static Parameters in(PartnershipId partnership) {
    return of("p", partnership.value());
  }

  Parameters and(String name, Object value) {
    values.put(name, value instanceof PersonId person ? person.value() : value);
    return this;
  }
}
