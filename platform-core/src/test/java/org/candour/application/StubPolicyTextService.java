package org.candour.application;

import java.time.LocalDate;
import java.util.Map;
import org.candour.application.common.policytext.PolicyTextService;
import org.candour.application.common.store.StoredCalendar;
import org.candour.domain.framework.Framework;
import org.candour.domain.time.WorkingCalendar;
import org.candour.engine.Northshire;
import org.candour.proof.ByteString;

/** A stub that returns the fictional partnership's framework for any policy text. */
public record StubPolicyTextService(Framework invented) implements PolicyTextService {
  public StubPolicyTextService() {
    this(Northshire.FIRST);
  }

  @Override
  public Map<String, ByteString> bundled() {
    return Map.of();
  }

  @Override
  public Framework framework(ByteString text) {
    return invented;
  }

  @Override
  public WorkingCalendar calendar(String region, StoredCalendar stored) {
    return new WorkingCalendar(region, stored.version(), Map.of(), LocalDate.of(2028, 12, 31));
  }
}
