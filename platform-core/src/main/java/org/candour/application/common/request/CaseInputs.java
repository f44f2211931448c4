package org.candour.application.common.request;

import java.util.Comparator;
import java.util.List;
import org.candour.application.common.store.StoredValue;
import org.candour.domain.body.appointment.Appointments;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.time.WorkingCalendar;
import org.candour.proof.ByteString;

/**
 * Everything but the time that determines a case's assessment.
 *
 * @param head the hash of the journal's last entry, which stands for all its entries
 * @param values the personal values, which the hash does not show to be present or erased
 */
record CaseInputs(
    ByteString head,
    List<StoredValue> values,
    FrameworkHistory frameworks,
    WorkingCalendar calendar,
    Appointments appointments) {
  CaseInputs {
    values = values.stream().sorted(Comparator.comparing(StoredValue::id)).toList();
  }

  /** Compares the reference data by identity: it is large, and is replaced whenever it changes. */
  @SuppressWarnings("ReferenceEquality")
  boolean matches(CaseInputs other) {
    return head.equals(other.head)
        && frameworks == other.frameworks
        && appointments == other.appointments
        && calendar.equals(other.calendar)
        && values.equals(other.values);
  }
}
