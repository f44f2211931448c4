package org.candour.web.cases.access;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.access.AccessView.AgencyRepresentatives;
import org.candour.application.cases.access.AccessView.Representative;
import org.candour.domain.rule.Sentence;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question.Pick;

/**
 * The people who represent one agency in a case.
 *
 * @param deputies text saying who has access until a contact is set; empty once one is set
 * @param choices the selectors for the contact (business unit only) and for other representatives
 */
public record AgencyCard(
    String agency, String name, List<Person> people, String deputies, List<Choice> choices) {

  /** A named representative. */
  public record Person(
      String person,
      String name,
      String capacity,
      boolean contact,
      boolean left,
      boolean ends,
      String reach) {}

  /** A selector of the agency's people. */
  public record Choice(
      String what, String id, String label, String button, List<Pick> people, String error) {}

  static AgencyCard of(
      AgencyRepresentatives agencyRepresentatives, FormData formData, List<FieldError> errors) {
    return new AgencyCard(
        agencyRepresentatives.agency(),
        agencyRepresentatives.name(),
        agencyRepresentatives.named().stream()
            .map(
                representative ->
                    new Person(
                        representative.person(),
                        representative.name(),
                        representative.capacity(),
                        representative.contact(),
                        representative.left(),
                        agencyRepresentatives.sets() || !representative.contact(),
                        contactDetails(representative)))
            .toList(),
        agencyRepresentatives.hasContact() ? "" : deputies(agencyRepresentatives),
        Stream.of(
                choice(
                    AccessForm.CONTACT,
                    agencyRepresentatives,
                    agencyRepresentatives.sets() ? candidates(agencyRepresentatives) : List.of(),
                    formData,
                    errors),
                choice(
                    AccessForm.ANSWERS,
                    agencyRepresentatives,
                    agencyRepresentatives.others(),
                    formData,
                    errors))
            .filter(choice -> !choice.people().isEmpty())
            .toList());
  }

  /** Returns the person's telephone number and who covers for them today. */
  private static String contactDetails(Representative representative) {
    return Stream.concat(
            representative.telephone().stream(),
            representative.cover().map(standsIn -> Sentence.capitalise(standsIn.label())).stream())
        .collect(Collectors.joining(". "));
  }

  /** Returns the candidates for contact, including existing representatives. */
  private static List<Representative> candidates(AgencyRepresentatives agencyRepresentatives) {
    return Stream.concat(
            agencyRepresentatives.named().stream()
                .filter(representative -> !representative.contact() && !representative.left()),
            agencyRepresentatives.others().stream())
        .toList();
  }

  private static String deputies(AgencyRepresentatives agencyRepresentatives) {
    return agencyRepresentatives.deputies().isEmpty()
        ? "This agency has no contact for the case."
        : "The case can be opened by "
            + Sentence.and(
                agencyRepresentatives.deputies().stream().map(Representative::name).toList())
            + (agencyRepresentatives.sets() ? ", until you set one contact for it." : ".");
  }

  private static String contactLabel(AgencyRepresentatives agencyRepresentatives) {
    return "Who should be the contact" + (agencyRepresentatives.hasContact() ? " instead?" : "?");
  }

  private static Choice choice(
      String what,
      AgencyRepresentatives agencyRepresentatives,
      List<Representative> people,
      FormData formData,
      List<FieldError> errors) {
    String id = what + "-" + agencyRepresentatives.agency();
    boolean contact = what.equals(AccessForm.CONTACT);
    String proposed = contact ? agencyRepresentatives.proposed().orElse("") : "";
    String chosen =
        formData.is("agency", agencyRepresentatives.agency()) ? formData.text("person") : proposed;
    return new Choice(
        what,
        id,
        contact ? contactLabel(agencyRepresentatives) : "Who else needs access?",
        contact ? "Set the contact" : "Add colleague",
        people.stream()
            .map(
                representative ->
                    new Pick(
                        representative.person(),
                        representative.name() + ", " + representative.capacity(),
                        representative.person().equals(chosen)))
            .toList(),
        FieldError.messageFor(id, errors));
  }
}
