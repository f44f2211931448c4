package org.candour.web.access;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.casework.command.Command;
import org.candour.rule.Reason;
import org.candour.tenancy.PersonId;
import org.candour.time.When;
import org.candour.web.form.Dated;
import org.candour.web.form.FieldError;
import org.candour.web.form.Submitted;
import org.candour.web.form.TermsFields;

/**
 * A submitted change to who has access to a case. The fields of an access request include the
 * person's id, because the page can list several requests.
 */
record AccessForm(String what, Submitted said) {
  static final String UNTIL = "until-";
  static final String REASON = "reason";

  /** The action that makes a person an agency's contact. */
  static final String CONTACT = "contact";

  /** The action that adds another representative of an agency. */
  static final String ANSWERS = "answers";

  private static final String NO_LONGER = "no-longer";

  private Optional<PersonId> person() {
    return said.person("person");
  }

  private String until() {
    return UNTIL + said.text("person");
  }

  /** Returns the name of the field that selects a person. Each agency has its own fields. */
  private String chosen() {
    return ofAgency() ? what + "-" + said.text("agency") : "person";
  }

  List<FieldError> wrong() {
    List<FieldError> wrong = new ArrayList<>(TermsFields.overlong(REASON, said));
    if (person().isEmpty()) {
      wrong.add(FieldError.input(chosen(), "Choose a person"));
    }
    if (what.equals("give")) {
      Dated last = Dated.read(until(), said);
      last.wrong().ifPresent(w -> wrong.add(FieldError.input(until(), "The last day " + w)));
      if (last.when().isEmpty() && last.wrong().isEmpty()) {
        wrong.add(FieldError.input(until(), "Enter the last day on which they may open the case"));
      }
    }
    return wrong;
  }

  /** Maps a refusal reason from the engine to the field it concerns. */
  FieldError wrong(Reason reason) {
    boolean day = what.equals("give") && reason.field().filter("until"::equals).isPresent();
    return FieldError.of(
        reason,
        day ? until() : what.startsWith("conflict") ? "person" : ofAgency() ? chosen() : "");
  }

  private boolean ofAgency() {
    return what.equals(CONTACT) || what.equals(ANSWERS);
  }

  /** Whether the form answers an access request or revokes granted access. */
  boolean isAnswer() {
    return what.equals("give") || what.equals("refuse") || what.equals("end");
  }

  /** Builds the command. Call only after {@link #wrong()} has returned no errors. */
  Command.OnAccess command() {
    PersonId person = person().orElseThrow();
    String reason = said.text(REASON);
    return switch (what) {
      case "give" -> new Command.GiveAccess(person, last());
      case "refuse" -> new Command.RefuseAccess(person, reason);
      case "end" -> new Command.EndAccess(person, reason);
      case CONTACT -> new Command.TakePart(person, said.text("agency"), true);
      case ANSWERS -> new Command.TakePart(person, said.text("agency"), false);
      case NO_LONGER -> new Command.EndPart(person, said.text("agency"));
      case "conflict" -> new Command.DeclareConflict(person, reason);
      default -> new Command.EndConflict(person, reason);
    };
  }

  private LocalDate last() {
    return Dated.read(until(), said).when().map(When::day).orElseThrow();
  }
}
