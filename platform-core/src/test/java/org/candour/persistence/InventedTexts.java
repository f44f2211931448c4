package org.candour.persistence;

import java.time.LocalDate;
import java.util.Map;
import org.candour.casework.request.PolicyTexts;
import org.candour.casework.store.StoredCalendar;
import org.candour.engine.Northshire;
import org.candour.framework.Framework;
import org.candour.proof.Octets;
import org.candour.time.WorkingCalendar;

/** A stub that returns the fictional partnership's framework for any policy text. */
record InventedTexts(Framework invented) implements PolicyTexts {
  InventedTexts() {
    this(Northshire.FIRST);
  }

  @Override
  public Map<String, Octets> shipped() {
    return Map.of();
  }

  @Override
  public Framework framework(Octets text) {
    return invented;
  }

  @Override
  public WorkingCalendar calendar(String region, StoredCalendar stored) {
    return new WorkingCalendar(region, stored.version(), Map.of(), LocalDate.of(2028, 12, 31));
  }
}
