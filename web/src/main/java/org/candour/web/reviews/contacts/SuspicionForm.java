package org.candour.web.reviews.contacts;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.ContactCommand;
import org.candour.application.reviews.contacts.ContactsView;
import org.candour.domain.criteria.Value;
import org.candour.engine.contacts.Contact;
import org.candour.engine.contacts.ContactFields;
import org.candour.engine.contacts.Suspicion;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.ContactPauseWarning;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormFrame;

/** The form that asks whether a member of the family is suspected of causing the harm. */
record SuspicionForm(ContactsView view, Contact person) {
  private static final Map<String, Value> ANSWERS =
      Map.of(
          "yes",
          new Value.YesNo(true),
          "no",
          new Value.YesNo(false),
          "not-known",
          new Value.NotKnown());
  private static final Control<String> ANSWER =
      Control.choice(
          ContactFields.SUSPECTED,
          ANSWERS.keySet(),
          "Select whether they are suspected of causing the harm");

  public record View(FormFrame frame, String person, List<ContactPauseWarning> pause) {}

  static String url(ContactsView view, Contact person) {
    return ContactUrls.person(view, person.id()) + "/suspect";
  }

  /** Returns the answer as the person's page gives it. */
  static String label(Suspicion answer) {
    return switch (answer) {
      case YES -> "Yes";
      case NO -> "No";
      case NOT_KNOWN -> "Not known";
      case UNANSWERED -> "Not answered yet";
      case ERASED -> "The answer was erased";
    };
  }

  FormFlow flow() {
    String heading = "Before you contact a member of the family";
    View page =
        new View(
            new FormFrame(CaseHeader.name(view.caseView()), heading, url(view, person), back()),
            ContactLine.title(person),
            ContactPauseWarning.of(view.caseView()));
    return FormFlow.of(
            "contacts/suspect.vm", CaseHeader.subpage(view.caseView(), heading), form -> page)
        .controls(ANSWER)
        .editing(FormData.empty().with(ANSWER.name(), stored()));
  }

  private String stored() {
    return switch (view.suspicion(person)) {
      case YES -> "yes";
      case NO -> "no";
      case NOT_KNOWN -> "not-known";
      case UNANSWERED, ERASED -> "";
    };
  }

  CaseCommand command(FormData data) {
    return new ContactCommand.ChangeContactDetails(
        person.id(),
        Map.of(ContactFields.SUSPECTED, Objects.requireNonNull(ANSWERS.get(ANSWER.get(data)))));
  }

  String back() {
    return ContactUrls.person(view, person.id());
  }
}
