package org.candour.config.example;

import java.time.LocalDate;
import java.util.Optional;
import org.candour.body.appointment.Appointment;
import org.candour.body.appointment.Deputises;
import org.candour.body.appointment.Holding;
import org.candour.body.appointment.HoldsPost;
import org.candour.body.appointment.HoldsSeat;
import org.candour.body.appointment.WorksFor;
import org.candour.config.tree.Node;
import org.candour.config.tree.Section;

/** Parses an existing or proposed appointment in an example. */
record AppointmentPart(Readers readers) {
  Appointment of(String person, Section section) {
    Optional<LocalDate> until = readers.time(section, "until", Times::day);
    return new Appointment(
        ExamplePeople.person(person),
        readers
            .maybe(section, "agency", "agency", readers.framework().agencies().keySet())
            .orElse(ExamplePeople.THE_TEAM),
        holding(section),
        readers.time(section, "since", Times::day).orElse(ExamplePeople.LONG_AGO),
        until);
  }

  private Holding holding(Section section) {
    if (section.has("post")) {
      return new HoldsPost(
          readers.needed(section, "post", "post", readers.framework().posts().keySet()));
    }
    if (section.has("seat")) {
      String body = body(section);
      return new HoldsSeat(body, section.text("seat"));
    }
    if (section.has("deputy for")) {
      String body = body(section);
      return new Deputises(body, section.text("deputy for"));
    }
    return new WorksFor(
        section.maybe("agency").map(Node.Text::text).orElse(ExamplePeople.THE_TEAM));
  }

  private String body(Section section) {
    return readers.needed(section, "body", "body", readers.framework().bodies().keySet());
  }
}
