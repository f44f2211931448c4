package org.candour.web.returns;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.command.AgencyCommand;
import org.candour.application.command.CaseCommand;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.EventTime;
import org.candour.web.form.CommandOptionFields;
import org.candour.web.form.DateInput;
import org.candour.web.form.FieldError;
import org.candour.web.form.FormData;

/** The business unit's form for asking or reminding agencies. */
record AgencyRequestForm(String review, String step, FormData said) {
  static final String AGENCIES = "agencies";

  /** The prefix of the field that names an agency's contact. */
  static final String CONTACT = "contact-";

  static final String WORDS = "words";

  /** The field that selects one agency to have its own deadline. */
  static final String OWN_DEADLINE_AGENCY = "one";

  static final String UNTIL = "until";
  static final String WHY = "why";

  List<FieldError> validate() {
    List<FieldError> wrong = new ArrayList<>();
    if (said.all(AGENCIES).isEmpty()
        && said.text(OWN_DEADLINE_AGENCY).isEmpty()
        && said.text(WORDS).isEmpty()) {
      wrong.add(FieldError.input(AGENCIES, "Choose at least one agency"));
    }
    DateInput day = DateInput.read(UNTIL, said);
    boolean dated = day.when().isPresent() || day.wrong().isPresent();
    if (dated && said.text(OWN_DEADLINE_AGENCY).isEmpty()) {
      wrong.add(FieldError.input(OWN_DEADLINE_AGENCY, "Choose the agency that this day is for"));
    }
    if (!said.text(OWN_DEADLINE_AGENCY).isEmpty()) {
      day.wrong().ifPresent(w -> wrong.add(FieldError.input(UNTIL, "The day " + w)));
      if (!dated) {
        wrong.add(FieldError.input(UNTIL, "Enter the day by which this agency is to answer"));
      }
      if (said.text(WHY).isEmpty()) {
        wrong.add(FieldError.input(WHY, "Say why this agency has a day of its own"));
      }
    }
    wrong.addAll(CommandOptionFields.checkLength(WORDS, said));
    wrong.addAll(CommandOptionFields.checkLength(WHY, said));
    return wrong;
  }

  /** Builds the command that asks all the selected agencies. */
  CaseCommand ask() {
    Set<String> agencies = new HashSet<>(said.all(AGENCIES));
    Map<String, PersonId> contacts = new HashMap<>();
    agencies.forEach(a -> said.person(CONTACT + a).ifPresent(who -> contacts.put(a, who)));
    Map<String, LocalDate> days = new HashMap<>();
    Optional<LocalDate> until = DateInput.read(UNTIL, said).when().map(EventTime::day);
    until
        .filter(day -> !said.text(OWN_DEADLINE_AGENCY).isEmpty())
        .ifPresent(day -> days.put(said.text(OWN_DEADLINE_AGENCY), day));
    return new AgencyCommand.AskAgencies(
        review,
        step,
        agencies,
        contacts,
        Optional.of(said.text(WORDS)).filter(words -> !words.isEmpty()),
        days);
  }

  /** Builds the command that reminds the selected agencies, or all that have not answered. */
  CaseCommand remind(Set<String> missing) {
    return new AgencyCommand.RemindAgencies(
        review, step, said.is("everybody", "yes") ? missing : new HashSet<>(said.all(AGENCIES)));
  }
}
