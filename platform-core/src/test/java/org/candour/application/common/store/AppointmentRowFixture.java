package org.candour.application.common.store;

import java.time.LocalDate;
import java.util.Optional;
import org.candour.domain.tenancy.PersonId;

/** Creates {@link AppointmentRow} values for tests, with defaults for the other components. */
public final class AppointmentRowFixture {
  private AppointmentRowFixture() {}

  /** Creates an appointment that is neither withdrawn nor ended with immediate effect. */
  public static AppointmentRow of(
      String id,
      PersonId person,
      String agency,
      String kind,
      Optional<String> body,
      Optional<String> holding,
      LocalDate from,
      Optional<LocalDate> until) {
    return new AppointmentRow(
        id, person, agency, kind, body, holding, from, until, Optional.empty(), false);
  }
}
