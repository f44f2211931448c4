package org.candour.web.cases.access;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.access.AccessView.AgencyRepresentatives;
import org.candour.application.cases.access.AccessView.Representative;
import org.candour.domain.form.Option;
import org.candour.domain.rule.Sentence;

/**
 * The people who represent one agency in a case.
 *
 * @param deputies text saying who has access until a contact is set; empty once one is set
 * @param choices the selectors for the contact (business unit only) and for other representatives
 */
public record AgencyCard(
    String agency,
    String name,
    List<Person> people,
    boolean hasContact,
    String deputies,
    List<Choice> choices) {

  /** A named representative. */
  public record Person(
      String person,
      String name,
      String capacity,
      boolean contact,
      boolean left,
      boolean removable,
      String contactDetails) {}

  /**
   * A selector of the agency's people.
   *
   * @param proposed the id of the person who is selected at first; may be empty
   */
  public record Choice(String action, List<Option> people, String proposed) {}

  static AgencyCard of(AgencyRepresentatives agency) {
    return new AgencyCard(
        agency.agency(),
        agency.name(),
        agency.named().stream().map(representative -> person(representative, agency)).toList(),
        agency.hasContact(),
        agency.hasContact() ? "" : deputies(agency),
        choices(agency));
  }

  private static Person person(Representative representative, AgencyRepresentatives agency) {
    return new Person(
        representative.person(),
        representative.name(),
        representative.capacity(),
        representative.contact(),
        representative.left(),
        agency.canRemove(representative),
        contactDetails(representative));
  }

  /** Returns the person's telephone number and who covers for them today. */
  private static String contactDetails(Representative representative) {
    return Stream.concat(
            representative.telephone().stream(),
            representative.cover().map(standsIn -> Sentence.capitalise(standsIn.label())).stream())
        .collect(Collectors.joining(". "));
  }

  /** Returns the candidates for contact, including existing representatives. */
  public static List<Representative> candidates(AgencyRepresentatives agency) {
    return Stream.concat(
            agency.named().stream()
                .filter(representative -> !representative.contact() && !representative.left()),
            agency.others().stream())
        .toList();
  }

  private static String deputies(AgencyRepresentatives agency) {
    if (agency.deputies().isEmpty()) {
      return "This agency has no contact for the case.";
    }
    return "The case can be opened by "
        + Sentence.and(agency.deputies().stream().map(Representative::name).toList())
        + (agency.sets() ? ", until you set one contact for it." : ".");
  }

  private static List<Choice> choices(AgencyRepresentatives agency) {
    List<Representative> contacts = agency.sets() ? candidates(agency) : List.of();
    return Stream.of(
            new Choice(AccessForm.CONTACT, options(contacts), agency.proposed().orElse("")),
            new Choice(AccessForm.ANSWERS, options(agency.others()), ""))
        .filter(choice -> !choice.people().isEmpty())
        .toList();
  }

  private static List<Option> options(List<Representative> people) {
    return people.stream()
        .map(person -> new Option(person.person(), person.name() + ", " + person.capacity()))
        .toList();
  }
}
