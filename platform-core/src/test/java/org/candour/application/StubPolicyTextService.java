package org.candour.application;

import java.time.LocalDate;
import java.util.Map;
import java.util.function.Function;
import org.candour.application.common.policytext.PolicyTextService;
import org.candour.application.common.store.StoredCalendar;
import org.candour.domain.framework.Framework;
import org.candour.domain.time.WorkingCalendar;
import org.candour.engine.Northshire;
import org.candour.proof.ByteString;

/** A stub that returns the fictional partnership's framework for any policy text. */
public record StubPolicyTextService(Function<ByteString, Framework> reader)
    implements PolicyTextService {
  public StubPolicyTextService() {
    this(Northshire.FIRST);
  }

  public StubPolicyTextService(Framework only) {
    this(text -> only);
  }

  /** Reads one text as a later version, and any other as the first. */
  public StubPolicyTextService(Framework first, ByteString laterText, Framework later) {
    this(text -> text.equals(laterText) ? later : first);
  }

  @Override
  public Map<String, ByteString> bundled() {
    return Map.of();
  }

  @Override
  public Framework framework(ByteString text) {
    return reader.apply(text);
  }

  @Override
  public WorkingCalendar calendar(String region, StoredCalendar stored) {
    return new WorkingCalendar(
        region, stored.version(), stored.closures(), LocalDate.of(2028, 12, 31));
  }
}
