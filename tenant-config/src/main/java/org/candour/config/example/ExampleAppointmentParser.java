package org.candour.config.example;

import java.time.LocalDate;
import java.util.Optional;
import org.candour.config.yaml.YamlSection;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.body.appointment.Deputises;
import org.candour.domain.body.appointment.Holding;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.body.appointment.HoldsSeat;
import org.candour.domain.body.appointment.WorksFor;

/** Parses an existing or proposed appointment in an example. */
record ExampleAppointmentParser(ExampleParseContext readers) {
  Appointment of(String person, YamlSection section) {
    Optional<LocalDate> until = readers.time(section, "until", ExampleDateParser::day);
    return new Appointment(
        ExamplePeople.person(person),
        readers
            .optionalReference(section, "agency", "agency", readers.framework().agencies().keySet())
            .orElse(ExamplePeople.THE_TEAM),
        holding(section),
        readers.time(section, "since", ExampleDateParser::day).orElse(ExamplePeople.LONG_AGO),
        until);
  }

  private Holding holding(YamlSection section) {
    if (section.has("post")) {
      return new HoldsPost(
          readers.requiredReference(section, "post", "post", readers.framework().posts().keySet()));
    }
    if (section.has("seat")) {
      String body = body(section);
      return new HoldsSeat(body, section.text("seat"));
    }
    if (section.has("deputy for")) {
      String body = body(section);
      return new Deputises(body, section.text("deputy for"));
    }
    return new WorksFor(section.optionalString("agency").orElse(ExamplePeople.THE_TEAM));
  }

  private String body(YamlSection section) {
    return readers.requiredReference(
        section, "body", "body", readers.framework().bodies().keySet());
  }
}
