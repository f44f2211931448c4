package org.candour.web.reviews.contacts;

import static org.candour.web.common.form.QuestionControls.question;
import static org.candour.web.common.form.QuestionControls.required;

import java.util.List;
import org.candour.application.common.command.ContactCommand;
import org.candour.application.reviews.contacts.ContactsView;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Option;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.contacts.ContactFields;
import org.candour.engine.contacts.Promise;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.ContactPauseWarning;
import org.candour.web.common.Page;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormFrame;

/** The forms that name the lead contact and close a promise. */
record ContactListForms(ContactsView view) {
  private static final Control<String> NOTE =
      required(ContactFields.NOTE_FIELD).map(Value::displayText);

  public record LeadView(FormFrame frame, List<Option> candidates) {}

  public record ClosingView(FormFrame frame, String promise, List<ContactPauseWarning> pause) {}

  FormFlow leadFlow() {
    FormFrame frame = frame("Name the family contact", back() + "/lead");
    return FormFlow.of(
            "contacts/lead.vm", layout(frame), form -> new LeadView(frame, view.candidates()))
        .controls(lead());
  }

  ContactCommand.NameFamilyContact leadCommand(FormData data) {
    return new ContactCommand.NameFamilyContact(new PersonId(lead().get(data)));
  }

  private Control<String> lead() {
    return required(question("person", "Family contact", view.candidates()))
        .map(Value::displayText);
  }

  FormFlow closingFlow(Promise promise) {
    FormFrame frame = frame("Close a promise", ContactUrls.promise(view, promise));
    ClosingView closing =
        new ClosingView(
            frame, promise.text().displayText(), ContactPauseWarning.of(view.caseView()));
    return FormFlow.of("contacts/close-promise.vm", layout(frame), form -> closing)
        .controls(NOTE)
        .acceptingPastEvent();
  }

  ContactCommand.ClosePromise closingCommand(Promise promise, FormData data) {
    return new ContactCommand.ClosePromise(promise.id(), NOTE.get(data));
  }

  String back() {
    return ContactUrls.list(view);
  }

  private FormFrame frame(String heading, String action) {
    return new FormFrame(CaseHeader.name(view.caseView()), heading, action, back());
  }

  private Page layout(FormFrame frame) {
    return CaseHeader.subpage(view.caseView(), frame.heading());
  }
}
