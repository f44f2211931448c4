package org.candour.web.reviews.contacts;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.reviews.contacts.ContactsView;
import org.candour.domain.pathway.StepItems;
import org.candour.domain.rule.Plural;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.Offer;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.contacts.Contact;
import org.candour.engine.contacts.ContactPause;
import org.candour.engine.contacts.Contacts;
import org.candour.engine.contacts.Promise;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.participants.AssignedTask;
import org.candour.engine.progress.ReviewName;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.DueLabel;
import org.candour.web.common.Link;
import org.candour.web.common.Urls;
import org.candour.web.common.form.AnswerLine;

/**
 * View model of everyone whom the case's reviews contact.
 *
 * @param lead the lead contact's name; empty if none is named
 * @param leadUrl empty if the user cannot name one
 * @param onlySubjects whether the user should add relatives, because only subjects are listed
 * @param additions links for adding people
 * @param otherCases the other cases, among those the user can open, that this family appears in
 */
public record ContactsPage(
    CaseHeader head,
    String summary,
    String lead,
    String leadUrl,
    List<ContactLine> family,
    boolean onlySubjects,
    List<ContactLine> practitioners,
    List<Link> additions,
    String addPractitionerUrl,
    List<StepLine> steps,
    List<PromiseLine> promises,
    List<AnswerLine> dates,
    List<Link> otherCases) {

  /**
   * One step across everyone on its list.
   *
   * @param closeUrl where to say why there is no one to contact; empty unless the list is empty
   */
  public record StepLine(String name, String detail, DueLabel tag, String closeUrl) {}

  static ContactsPage of(ContactsView view, List<String> otherCases) {
    CaseView caseView = view.caseView();

    Link addRelative = Link.to("Add a family member", ContactUrls.ofCase(view) + "/family/add");
    return new ContactsPage(
        CaseHeader.of(caseView, "/contacts"),
        summary(view),
        view.lead().map(view::name).orElse(""),
        view.canManage() ? ContactUrls.list(view) + "/lead" : "",
        lines(view, StepItems.ForEach.FAMILY_MEMBER),
        view.canManage() && caseView.family().nonSubjects().isEmpty(),
        lines(view, StepItems.ForEach.PRACTITIONER),
        view.canManage() ? List.of(addRelative) : List.of(),
        view.isEditable() ? ContactUrls.list(view) + "/practitioner" : "",
        view.steps().stream()
            .filter(step -> step.isOpen() || step.status().isDone())
            .map(step -> line(view, step))
            .toList(),
        PromiseLine.of(view, promise -> true),
        view.datesAhead().stream()
            .map(date -> new AnswerLine(LondonTime.format(date.day()), date.description()))
            .toList(),
        otherCases.stream()
            .map(
                reference ->
                    Link.to(reference, CaseHeader.url(caseView.caller(), reference) + "/contacts"))
            .toList());
  }

  /** Returns a sentence that says how much is owed. */
  public static String summary(ContactsView view) {
    List<Contact> outstanding =
        view.contacts().people().stream().filter(person -> !view.owedTo(person).isEmpty()).toList();
    long people =
        outstanding.stream()
            .filter(person -> OwedContact.to(view, person) == OwedContact.CONTACT)
            .count();
    long promises = view.contacts().promises().stream().filter(Promise::isOpen).count();
    String none =
        view.contacts().overlooksAdult(view.caseView().family(), view.today())
            ? Contacts.ADULT_OVERLOOKED
            : "No contact is owed now.";
    String undecided =
        OwedContact.PAUSED.naming(view, outstanding)
            + OwedContact.DECISION.naming(view, outstanding);
    String owed =
        people == 0 ? "" : "Contact is owed to " + Plural.count(people, "person.", "people.");
    owed = (owed + undecided).isEmpty() ? none : (owed + undecided).strip();
    owed += OwedContact.REASON.naming(view, outstanding);
    return promises == 0
        ? owed
        : owed + " " + Plural.count(promises, "promise is", "promises are") + " open.";
  }

  private static List<ContactLine> lines(ContactsView view, StepItems.ForEach list) {
    List<String> subjects =
        view.caseView().family().subjects().stream().map(FamilyMember::id).toList();
    return view.contacts().in(list).stream()
        .sorted(
            Comparator.comparing(
                person ->
                    subjects.contains(person.id())
                        ? subjects.indexOf(person.id())
                        : subjects.size()))
        .map(person -> ContactLine.of(view, person))
        .toList();
  }

  /** Names the review too if more than one has contacts. */
  static String stepName(ContactsView view, ContactsView.StepProgress step) {
    boolean several =
        view.steps().stream()
            .anyMatch(other -> !other.review().review().equals(step.review().review()));
    return step.status().step().taskName() + (several ? ": " + ReviewName.of(step.review()) : "");
  }

  private static StepLine line(ContactsView view, ContactsView.StepProgress step) {
    String name = stepName(view, step);
    if (step.status().fellShort()) {
      return new StepLine(
          name, step.status().outcomeLabel().orElseThrow() + ".", DueLabel.plain("Closed"), "");
    }
    if (!step.isOpen()) {
      return new StepLine(name, "", DueLabel.done("Completed"), "");
    }
    DueLabel tag =
        step.status().due().stream()
            .filter(due -> due.isOpen() && due.dueBefore().isPresent())
            .min(StepDeadline.SOONEST)
            .map(due -> DueLabel.of(due, view.caseView().assessment().about()))
            .orElse(
                DueLabel.plain(
                    step.progress().lastContact().isPresent() ? "In progress" : "Not started"));
    if (view.caseView().contactPause().isPresent() && ContactPause.covers(step.status().step())) {
      tag = tag.paused();
    }
    if (step.progress().people().stream().noneMatch(Contact::isIncluded)) {
      boolean offered =
          view.isEditable()
              && view.caseView()
                  .assignedTasks()
                  .contains(
                      new AssignedTask(
                          step.review().review(), step.status().step().id(), Offer.Act.DO));
      return new StepLine(
          name,
          step.progress().people().isEmpty()
              ? "No one has been listed yet."
              : "No one has been included yet.",
          tag,
          offered
              ? CaseHeader.stepsUrl(ContactUrls.ofCase(view), step.review().review())
                  + Urls.of(step.status().step().id(), "do")
                  + "?manual=true"
              : "");
    }
    String detail =
        Stream.of(OwedContact.values())
            .map(owed -> owed.naming(view, step.owedTo()))
            .collect(Collectors.joining());
    return new StepLine(name, detail.strip(), tag, "");
  }
}
