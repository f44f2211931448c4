package org.candour.domain.journal;

import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.body.appointment.Holding;
import org.candour.domain.criteria.Value;
import org.candour.domain.storage.Stored;
import org.candour.domain.tenancy.PersonId;

/** An event in a partnership's journal that starts or ends an appointment. */
public sealed interface AppointmentEvent extends JournalEvent {
  /**
   * A person was appointed to a role for an agency, from a past or future date.
   *
   * @param appointment the id that later entries refer to
   * @param until the last day, inclusive; empty if open-ended
   * @param answers the declarations made about the person
   */
  @Stored("appointed")
  record Appointed(
      String appointment,
      PersonId person,
      String agency,
      Holding holding,
      LocalDate from,
      Optional<LocalDate> until,
      Map<String, Value> answers)
      implements AppointmentEvent {
    public Appointed {
      answers = Map.copyOf(answers);
    }
  }

  /**
   * An appointment was ended early.
   *
   * @param until the last day, inclusive
   * @param atOnce whether the person loses its permissions as soon as this is recorded
   * @param because the reason code
   */
  @Stored("appointment-ended")
  record AppointmentEnded(
      String appointment,
      LocalDate until,
      boolean atOnce,
      Because because,
      Map<String, Value> answers)
      implements AppointmentEvent {
    /** The reason an appointment ended. Any further explanation is an answer. */
    public enum Because {
      /** The person no longer works for the agency. */
      LEFT,
      /** The person moved to other duties. */
      MOVED,
      /** The term of appointment is over. */
      TERM_OVER,
      /** The person resigned. */
      STOOD_DOWN,
      /** The person is no longer allowed to hold the role. */
      REMOVED,
      OTHER
    }

    public AppointmentEnded {
      answers = Map.copyOf(answers);
    }
  }
}
