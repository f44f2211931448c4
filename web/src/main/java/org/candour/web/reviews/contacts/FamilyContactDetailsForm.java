package org.candour.web.reviews.contacts;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.ContactCommand;
import org.candour.application.reviews.contacts.ContactsView;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.engine.contacts.Contact;
import org.candour.engine.contacts.ContactFields;
import org.candour.engine.family.FamilyFields;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.ContactPauseWarning;
import org.candour.web.cases.HideAddressQuestion;
import org.candour.web.common.form.EditedAnswers;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormFrame;
import org.candour.web.common.form.FormPage;
import org.candour.web.common.form.FormView;
import org.candour.web.common.form.Question;

/** The form that changes a person's contact details. It saves only what its user edited. */
record FamilyContactDetailsForm(ContactsView view, Contact person) {

  public record View(
      FormFrame frame,
      String person,
      List<Question> questions,
      HideAddressQuestion hideAddress,
      String fingerprints,
      boolean usesFamilyAddress,
      List<ContactPauseWarning> pause) {}

  FormFlow flow() {
    return FormFlow.of(this::page)
        .controls(new ContactQuestions(fields()).controls())
        .check(data -> edits(data).conflicts(field -> "A colleague"))
        .check(data -> hideAddress().errors(edits(data).changes(), data));
  }

  private HideAddressQuestion hideAddress() {
    return HideAddressQuestion.about(person.id(), view.caseView(), FamilyFields.HIDE_ADDRESS);
  }

  /** Returns the command, or empty if the form changes nothing. */
  Optional<CaseCommand> command(FormData data) {
    EditedAnswers edits = edits(data);
    Map<String, Value> changes = new HashMap<>(hideAddress().addTo(edits.changes(), data));
    edits.cleared().forEach(id -> changes.put(id, new Value.NotKnown()));
    return changes.isEmpty()
        ? Optional.empty()
        : Optional.of(new ContactCommand.ChangeContactDetails(person.id(), changes));
  }

  /** A subject who is not listed yet has no page to return to. */
  String back() {
    return view.contacts().person(person.id()).isPresent()
        ? ContactUrls.person(view, person.id())
        : ContactUrls.list(view);
  }

  /** The family record holds a person's address. One that was stored here can still be changed. */
  private List<Field> fields() {
    return HideAddressQuestion.without(person.fields()).stream()
        .filter(
            field ->
                !field.id().equals(ContactFields.POSTAL_ADDRESS)
                    || person.detail(field.id()).isPresent())
        .toList();
  }

  private EditedAnswers edits(FormData data) {
    Map<String, Value> stored = new HashMap<>(person.details());
    stored.values().removeIf(Value.Erased.class::isInstance);
    return new EditedAnswers("", fields(), stored, data);
  }

  private FormPage page(FormView form) {
    String heading = "Contact details";
    String action = ContactUrls.person(view, person.id()) + "/details";
    EditedAnswers edits = edits(form.data());
    return new FormPage(
        "contacts/details.vm",
        CaseHeader.subpage(view.caseView(), heading),
        new View(
            new FormFrame(CaseHeader.name(view.caseView()), heading, action, back()),
            ContactLine.title(person),
            new ContactQuestions(fields()).toView(edits.forRedisplay(), form.errors()),
            hideAddress(),
            edits.shown(),
            !person.isPractitioner() && person.detail(ContactFields.POSTAL_ADDRESS).isEmpty(),
            ContactLine.pause(view, person)));
  }
}
