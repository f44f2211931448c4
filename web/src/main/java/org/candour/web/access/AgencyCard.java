package org.candour.web.access;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.casework.access.AccessView.AgencyAnswers;
import org.candour.casework.access.AccessView.Answering;
import org.candour.rule.Sentence;
import org.candour.web.form.FieldError;
import org.candour.web.form.Question.Pick;
import org.candour.web.form.Submitted;

/**
 * The people who represent one agency in a case.
 *
 * @param standIns text saying who has access until a contact is set; empty once one is set
 * @param choices the selectors for the contact (business unit only) and for other representatives
 */
public record AgencyCard(
    String agency, String name, List<Person> people, String standIns, List<Choice> choices) {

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

  static AgencyCard of(AgencyAnswers its, Submitted said, List<FieldError> wrong) {
    return new AgencyCard(
        its.agency(),
        its.name(),
        its.named().stream()
            .map(
                p ->
                    new Person(
                        p.person(),
                        p.name(),
                        p.capacity(),
                        p.contact(),
                        p.left(),
                        its.sets() || !p.contact(),
                        reach(p)))
            .toList(),
        its.hasContact() ? "" : standIns(its),
        Stream.of(
                choice(
                    AccessForm.CONTACT, its, its.sets() ? candidates(its) : List.of(), said, wrong),
                choice(AccessForm.ANSWERS, its, its.others(), said, wrong))
            .filter(choice -> !choice.people().isEmpty())
            .toList());
  }

  /** Returns the person's telephone number and who covers for them today. */
  private static String reach(Answering one) {
    return Stream.concat(
            one.telephone().stream(), one.cover().map(its -> Sentence.start(its.words())).stream())
        .collect(Collectors.joining(". "));
  }

  /** Returns the candidates for contact, including existing representatives. */
  private static List<Answering> candidates(AgencyAnswers its) {
    return Stream.concat(
            its.named().stream().filter(p -> !p.contact() && !p.left()), its.others().stream())
        .toList();
  }

  private static String standIns(AgencyAnswers its) {
    return its.standIns().isEmpty()
        ? "No contact is set, so nobody answers for it here yet."
        : "No contact is set. Until there is one, the case is open to "
            + Sentence.and(its.standIns().stream().map(Answering::name).toList())
            + ".";
  }

  private static String contactLabel(AgencyAnswers its) {
    return "Who is to be its contact" + (its.hasContact() ? " instead?" : "?");
  }

  private static Choice choice(
      String what,
      AgencyAnswers its,
      List<Answering> people,
      Submitted said,
      List<FieldError> wrong) {
    String id = what + "-" + its.agency();
    boolean contact = what.equals(AccessForm.CONTACT);
    String proposed = contact ? its.proposed().orElse("") : "";
    String chosen = said.is("agency", its.agency()) ? said.text("person") : proposed;
    return new Choice(
        what,
        id,
        contact ? contactLabel(its) : "Who else answers for it?",
        contact ? "Set the contact" : "Let them open the case",
        people.stream()
            .map(
                p ->
                    new Pick(p.person(), p.name() + ", " + p.capacity(), p.person().equals(chosen)))
            .toList(),
        FieldError.with(id, wrong));
  }
}
