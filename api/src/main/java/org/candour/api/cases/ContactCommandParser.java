package org.candour.api.cases;

import java.util.List;
import java.util.Map;
import org.candour.api.common.json.JsonRequest;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.ContactCommand;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.ReviewType;
import org.candour.engine.contacts.ContactFields;

/** Parses commands on contact with the family and practitioners. */
final class ContactCommandParser {
  private static final String MEMBER = "member";
  private static final String NOTE = "note";

  private ContactCommandParser() {}

  static CaseCommand nameLead(JsonRequest json, Framework framework) {
    return new ContactCommand.NameFamilyContact(json.person("person"));
  }

  static CaseCommand addPractitioner(JsonRequest json, Framework framework) {
    return new ContactCommand.AddPractitioner(details(json, ContactFields.OF_PRACTITIONER));
  }

  static CaseCommand changeDetails(JsonRequest json, Framework framework) {
    String member = json.text(MEMBER);
    return new ContactCommand.ChangeContactDetails(
        member, details(json, ContactFields.about(member)));
  }

  static CaseCommand contact(JsonRequest json, Framework framework) {
    return new ContactCommand.RecordContact(
        json.optionalText("review").orElse(ReviewType.OF_CASE),
        json.text("step"),
        json.text(MEMBER),
        json.text("outcome"),
        json.optionalNarrative(NOTE),
        json.optionalNarrative("publicationView"));
  }

  static CaseCommand note(JsonRequest json, Framework framework) {
    return new ContactCommand.NoteContact(json.text(MEMBER), json.narrative(NOTE));
  }

  static CaseCommand promise(JsonRequest json, Framework framework) {
    return new ContactCommand.MakePromise(
        json.text(MEMBER), json.narrative("text"), json.day("due"));
  }

  static CaseCommand closePromise(JsonRequest json, Framework framework) {
    return new ContactCommand.ClosePromise(json.text("promise"), json.narrative(NOTE));
  }

  static CaseCommand pause(JsonRequest json, Framework framework) {
    return new ContactCommand.PauseContact(
        json.text("askedBy"), json.optionalDay("since"), json.day("checkOn"));
  }

  static CaseCommand resume(JsonRequest json, Framework framework) {
    return new ContactCommand.ResumeContact();
  }

  private static Map<String, Value> details(JsonRequest json, List<Field> fields) {
    return FamilyCommandParser.parser(fields).parseAll(json, "details");
  }
}
