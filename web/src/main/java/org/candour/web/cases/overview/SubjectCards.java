package org.candour.web.cases.overview;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.family.FamilyPermissions;
import org.candour.application.cases.family.SubjectView;
import org.candour.application.reviews.contacts.ContactsView;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.family.Relatives;
import org.candour.web.cases.CaseIdentity;
import org.candour.web.common.Link;
import org.candour.web.common.form.AnswerLine;

/**
 * The overview's cards for a case with several subjects. Only those who handle family contact see
 * relatives.
 *
 * @param unplaced the people whom the record relates to no subject
 */
public record SubjectCards(
    List<Card> cards, List<FamilyContactCard.Relative> unplaced, List<Link> links) {
  /**
   * One subject.
   *
   * @param warning a tag such as "Do not contact"; empty if there is none
   */
  public record Card(
      String name,
      String href,
      String warning,
      boolean suspect,
      List<AnswerLine> dates,
      List<FamilyContactCard.Relative> relatives) {}

  static Optional<SubjectCards> of(CaseView view, String base, Optional<ContactsView> contacts) {
    if (!view.family().hasSeveralSubjects()) {
      return Optional.empty();
    }
    Relatives relatives = new Relatives(view.family());
    List<Card> cards = new ArrayList<>();
    for (SubjectView subject : SubjectView.all(view)) {
      FamilyMember member = subject.member();
      cards.add(
          new Card(
              subject.name(),
              base + "/known#about-" + member.id(),
              line(contacts, member, "")
                  .map(FamilyContactCard.Relative::warning)
                  .orElse(member.doNotContact() ? "Do not contact" : ""),
              line(contacts, member, "").filter(FamilyContactCard.Relative::suspect).isPresent(),
              dates(subject),
              relatives.of(member).stream()
                  .filter(relative -> !view.family().isAnySubject(relative.member()))
                  .flatMap(
                      relative ->
                          line(contacts, relative.member(), relative.relationship()).stream())
                  .toList()));
    }
    List<Link> links = new ArrayList<>();
    if (contacts.isPresent()) {
      links.add(Link.to("Contact log", base + "/contacts"));
    }
    if (FamilyPermissions.canChange(view)) {
      links.add(Link.to("Add a person", base + "/family/add"));
    }
    return Optional.of(
        new SubjectCards(
            cards,
            relatives.unplaced().stream()
                .flatMap(member -> line(contacts, member, "").stream())
                .toList(),
            links));
  }

  private static List<AnswerLine> dates(SubjectView subject) {
    SubjectView.LifeEvent birth =
        new SubjectView.LifeEvent(
            subject.member().isUnborn() ? "Due" : "Born", subject.member().born());
    return Stream.concat(Stream.of(birth), subject.events().stream())
        .map(
            event ->
                new AnswerLine(
                    event.label(), event.date().map(CaseIdentity::brief).orElse("Date not known")))
        .toList();
  }

  private static Optional<FamilyContactCard.Relative> line(
      Optional<ContactsView> contacts, FamilyMember member, String relationship) {
    return contacts.flatMap(
        view ->
            view.contacts()
                .person(member.id())
                .map(person -> FamilyContactCard.Relative.of(view, person, relationship)));
  }
}
